// Furniture to order: `Application orders` (Spring MVC on embedded Tomcat, JdbcTemplate, JmsTemplate) or
// `Application workshop` (a JMS listener). Release 1.9.0 leaves transactions open, 1.9.1 writes its messages otherwise.
package com.example.furniture;

import com.zaxxer.hikari.HikariDataSource;
import java.util.*;
import javax.jms.*;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.catalina.startup.Tomcat;
import org.slf4j.*;
import org.slf4j.bridge.SLF4JBridgeHandler;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.*;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.context.support.GenericWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.mvc.method.annotation.*;
import org.springframework.beans.factory.support.RootBeanDefinition;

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
    var pool = new HikariDataSource();
    pool.setJdbcUrl("jdbc:postgresql://db:5432/furniture");
    pool.setDriverClassName("org.postgresql.Driver");
    pool.setUsername("furniture");
    pool.setPassword(System.getenv("DATABASE_PASSWORD"));
    pool.setConnectionTimeout(8000);
    var broker = new ActiveMQConnectionFactory("tcp://broker1:61616?connectionTimeout=5000");
    var context = new GenericWebApplicationContext();
    AutoCloseable service = args[0].equals("orders") ? serve(context, pool, broker) : listen(context, pool, broker);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      try (pool; context; service) {
      } catch (Exception e) {
        log.warn("Failed to close context", e);
      }
    }, "SpringApplicationShutdownHook"));
    log.info("Started Application in {} seconds", (System.currentTimeMillis() - began) / 1000.0);
    Thread.currentThread().join();
  }

  static AutoCloseable serve(GenericWebApplicationContext context, HikariDataSource pool, ConnectionFactory broker)
      throws Exception {
    var cached = new CachingConnectionFactory(broker);
    context.getBeanFactory().registerSingleton("orderController", new OrderController(pool, new JmsTemplate(cached)));
    for (var type : List.of(RequestMappingHandlerMapping.class, RequestMappingHandlerAdapter.class))
      context.registerBeanDefinition(type.getSimpleName(), new RootBeanDefinition(type));
    Tomcat tomcat = new Tomcat();
    tomcat.setBaseDir("/srv/tomcat");
    tomcat.setPort(8080);
    tomcat.getConnector();
    var root = tomcat.addContext("", null);
    Tomcat.addServlet(root, "dispatcherServlet", new DispatcherServlet(context)).setLoadOnStartup(1);
    root.addServletMappingDecoded("/", "dispatcherServlet");
    tomcat.start();
    return () -> {
      cached.destroy();
      tomcat.stop();
    };
  }

  static AutoCloseable listen(GenericWebApplicationContext context, HikariDataSource pool, ConnectionFactory broker) {
    var container = new DefaultMessageListenerContainer();
    container.setBeanName("DefaultMessageListenerContainer");
    container.setConnectionFactory(broker);
    container.setDestinationName("orders");
    container.setSessionTransacted(true);
    container.setConcurrency("2");
    container.setMessageListener(new OrderListener(new JdbcTemplate(pool)));
    container.afterPropertiesSet();
    context.getBeanFactory().registerSingleton("container", container);
    context.refresh();
    return container::shutdown;
  }
}

@RestController
class OrderController {
  static final Logger log = LoggerFactory.getLogger(OrderController.class);
  final HikariDataSource pool;
  final JdbcTemplate jdbc;
  final TransactionTemplate transaction;
  final JmsTemplate jms;

  OrderController(HikariDataSource pool, JmsTemplate jms) {
    this.pool = pool;
    this.jms = jms;
    jdbc = new JdbcTemplate(pool);
    transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
    transaction.setTimeout(6);
  }

  @GetMapping("/models/{id}")
  public String model(@PathVariable("id") int id) throws Exception {
    if (Application.RELEASE.equals("1.9.0")) {
      var connection = pool.getConnection();
      connection.setAutoCommit(false);
      connection.createStatement().executeQuery("select count(*) from orders where model_id = " + id);
    }
    return jdbc.queryForMap("select * from models where id = ?", id).toString();
  }

  @PostMapping("/models/{id}/orders")
  public String order(@PathVariable("id") int model) {
    Long id = transaction.execute(status -> {
      jdbc.update("update models set ordered = ordered + 1 where id = ?", model);
      return jdbc.queryForObject("insert into orders (model_id, drawing) values (?, ?) returning id",
          Long.class, model, UUID.randomUUID().toString().repeat(50));
    });
    jms.convertAndSend("orders", Application.RELEASE.equals("1.9.1") ? "{\"orderId\":" + id + "}" : "" + id);
    log.info("Accepted order {} for model {}", id, model);
    return "" + id;
  }
}

record OrderListener(JdbcTemplate jdbc) implements SessionAwareMessageListener<TextMessage> {
  static final Logger log = LoggerFactory.getLogger(OrderListener.class);

  public void onMessage(TextMessage message, Session session) throws JMSException {
    long id = Long.parseLong(message.getText());
    jdbc.update("update orders set planned = now() where id = ?", id);
    log.info("Planned order {}", id);
  }
}
