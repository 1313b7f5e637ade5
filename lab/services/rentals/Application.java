// Cars for rent: `Application rentals` (HikariCP, JdbcTemplate, RestTemplate) or `Application pricing`, on embedded Tomcat.
// Release 1.9.0 leaks connections, 1.9.1 memory.
package com.example.rentals;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.*;
import java.io.IOException;
import java.sql.*;
import java.util.*;
import org.apache.catalina.startup.Tomcat;
import org.slf4j.*;
import org.slf4j.bridge.SLF4JBridgeHandler;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.client.RestTemplate;

public class Application {
  static final String RELEASE = System.getenv("RELEASE");

  public static void main(String[] args) throws Exception {
    long pid = ProcessHandle.current().pid(), began = System.currentTimeMillis();
    System.setProperty("PID", "" + pid);
    System.setProperty("APP", args[0]);
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    Logger log = LoggerFactory.getLogger(Application.class);
    log.info("Starting Application v{} using Java {} with PID {}", RELEASE, System.getProperty("java.version"), pid);
    HttpServlet servlet = args[0].equals("pricing") ? new PricingController() : new RentalController();
    Tomcat tomcat = new Tomcat();
    tomcat.setBaseDir("/srv/tomcat");
    tomcat.setPort(8080);
    tomcat.getConnector();
    var context = tomcat.addContext("", null);
    Tomcat.addServlet(context, "dispatcherServlet", servlet);
    context.addServletMappingDecoded("/", "dispatcherServlet");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      log.info("Shutting down");
      try {
        tomcat.stop();
      } catch (Exception e) {
        log.warn("Failed to stop Tomcat", e);
      }
    }, "ShutdownHook"));
    tomcat.start();
    log.info("Started Application in {} seconds", (System.currentTimeMillis() - began) / 1000.0);
    tomcat.getServer().await();
  }
}

class PricingController extends HttpServlet {
  static final Logger log = LoggerFactory.getLogger(PricingController.class);

  protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
    int car = Integer.parseInt(request.getParameter("car")), price = 30 + car * 2;
    log.info("Quoted {} EUR for car {}", price, car);
    response.getWriter().print(price);
  }
}

class RentalController extends HttpServlet {
  static final Logger log = LoggerFactory.getLogger(RentalController.class);
  final HikariDataSource pool = new HikariDataSource();
  final JdbcTemplate jdbc = new JdbcTemplate(pool);
  final RestTemplate rest;
  final List<byte[]> previews = new Vector<>();

  RentalController() {
    pool.setJdbcUrl("jdbc:postgresql://db:5432/rentals");
    pool.setDriverClassName("org.postgresql.Driver");
    pool.setUsername("rentals");
    pool.setPassword(System.getenv("DATABASE_PASSWORD"));
    pool.setConnectionTimeout(10_000);
    var factory = new SimpleClientHttpRequestFactory();
    factory.setConnectTimeout(2000);
    factory.setReadTimeout(5000);
    rest = new RestTemplate(factory);
  }

  protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
    if (!request.getRequestURI().equals("/cars")) {
      response.sendError(404);
      return;
    }
    int page = Integer.parseInt(Objects.requireNonNullElse(request.getParameter("page"), "0"));
    if (Application.RELEASE.equals("1.9.0")) countView();
    if (Application.RELEASE.equals("1.9.1")) for (int i = 0; i < 80; i++) previews.add(new byte[64_000]);
    response.getWriter().print(jdbc.queryForList("select * from cars order by id limit 10 offset ?", page));
  }

  protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
    int car = Integer.parseInt(request.getParameter("car"));
    int price = Integer.parseInt(rest.getForObject("http://pricing:8080/quote?car={car}", String.class, car));
    Long id = jdbc.queryForObject("insert into rentals (car_id, price, contract) values (?, ?, ?) returning id",
        Long.class, car, price, UUID.randomUUID().toString().repeat(50));
    log.info("Created rental {} for car {} at {} EUR", id, car, price);
    response.setStatus(201);
    response.getWriter().print(id);
  }

  void countView() throws ServletException {
    try {
      pool.getConnection().createStatement().execute("update cars set views = views + 1 where id = 1");
    } catch (SQLException e) {
      throw new ServletException("Request processing failed", e);
    }
  }

  public void destroy() {
    pool.close();
  }
}
