<configuration>
  <!-- Spring Boot's default console pattern, without colours. -->
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %5p ${PID} --- [${APP}] [%15.15t] %-40.40logger{39} : %m%n%ex</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.coyote.http11.Http11NioProtocol" level="WARN"/>
  <root level="INFO"><appender-ref ref="CONSOLE"/></root>
</configuration>
