<Configuration shutdownHook="disable">
  <Appenders>
    <Console name="console">
      <RegexFilter regex="not a leader, skipping .*" onMatch="DENY" onMismatch="NEUTRAL" />
      <PatternLayout pattern="%d{ISO8601} %p %c{1}: %m%n" />
    </Console>
  </Appenders>
  <Loggers>
    <Logger name="org.apache.storm.shade" level="warn" />
    <Logger name="org.apache.storm.daemon.supervisor.timer.SupervisorHealthCheck" level="warn" />
    <Logger name="org.apache.storm.scheduler.blacklist.BlacklistScheduler" level="warn" />
    <Logger name="org.apache.storm.healthcheck" level="warn" />
    <Logger name="org.apache.storm.localizer" level="warn" />
    <Logger name="org.apache.storm.StormSubmitter" level="warn" />
    <Logger name="org.apache.storm.logging.ThriftAccessLogger" level="warn" />
    <Logger name="org.apache.storm.utils.NimbusClient" level="error" />
    <Root level="info">
      <AppenderRef ref="console" />
    </Root>
  </Loggers>
</Configuration>
