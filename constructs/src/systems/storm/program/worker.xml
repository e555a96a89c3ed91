<Configuration shutdownHook="disable">
  <Appenders>
    <!-- A worker's own output is a pipe to its supervisor. Process 1 has the container's. -->
    <File name="container" fileName="/proc/1/fd/1">
      <PatternLayout pattern="%d{ISO8601} %p [${sys:storm.id} ${sys:worker.port}] %c{1}: %m%n" />
    </File>
  </Appenders>
  <Loggers>
    <Logger name="org.apache.storm.shade" level="warn" />
    <Root level="info">
      <AppenderRef ref="container" />
    </Root>
  </Loggers>
</Configuration>
