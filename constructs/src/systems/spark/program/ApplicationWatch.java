// Ends the connections of a driver or an executor to dead hosts, so that a task which reads from one
// fails or asks another replica at once. A driver also drops the executors of those hosts.
//
// Spark loads it as a source of metrics, and goes on without a source that it cannot load. So a
// driver also works with workers that lack this class.
import com.codahale.metrics.MetricRegistry;
import java.util.*;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.spark.*;
import org.apache.spark.metrics.source.Source;
import org.apache.spark.scheduler.TaskSchedulerImpl;
import org.apache.spark.scheduler.cluster.StandaloneSchedulerBackend;
import scala.Option;

public class ApplicationWatch implements Source {
  // A driver may have one SparkContext after the other.
  private static final AtomicBoolean STARTED = new AtomicBoolean();

  public ApplicationWatch() {
    exitUnlessRegistered();
    if (!STARTED.getAndSet(true)) new Watch().start();
  }

  // When no master has answered, Spark makes up an id and stops the context in another thread. A job
  // that the application submits in that moment is dropped, and the driver waits for it for ever.
  private static void exitUnlessRegistered() {
    SparkConf conf = SparkEnv.get().conf();
    if (!conf.get("spark.master", "").startsWith("spark://")) return;
    if (!conf.get("spark.app.id", "").startsWith("spark-application-")) return;
    DeadHosts.LOG.error("No master has accepted the application, so its driver exits");
    System.exit(1);
  }

  public String sourceName() {
    return "covey";
  }

  public MetricRegistry metricRegistry() {
    return new MetricRegistry();
  }

  static class Watch extends DeadHosts {
    // Executors get the property, and the driver has the variable.
    private final String driverPort =
        System.getProperty("spark.driver.port", "" + System.getenv("PORT_DRIVER"));

    // No master would name these executors if the leader has died with them.
    void look() throws Exception {
      if (formerNodes.isEmpty()) return;
      Option<?> active = SparkContext$.MODULE$.getActive();
      if (active.isEmpty()) return;
      SparkContext context = (SparkContext) active.get();
      if (!(context.schedulerBackend() instanceof StandaloneSchedulerBackend)) return;
      StandaloneSchedulerBackend backend = (StandaloneSchedulerBackend) context.schedulerBackend();
      TaskSchedulerImpl scheduler = (TaskSchedulerImpl) context.taskScheduler();
      Set<String> used = new HashSet<String>();
      for (Object host : formerNodes)
        if (scheduler.hasExecutorsAliveOnHost("" + host)) used.add("" + host);
      for (Object host : deadAmong(used)) {
        Option<?> alive = scheduler.getExecutorsAliveOnHost("" + host);
        if (alive.isEmpty()) continue;
        LOG.warn("Covey has lost " + host + ", which does not answer: dropping its executors");
        for (String id : ((scala.collection.Set<?>) alive.get()).mkString(",").split(","))
          backend.executorRemoved("/" + id, "dead host", Option.empty(), Option.apply("" + host));
      }
    }

    // An application cannot mend a broken connection between its driver and the master or the
    // executors. These stay, so that it outlives a host that is only cut off for a while.
    boolean mayCut(int localPort, int remotePort) {
      boolean isOfDriver = driverPort.equals("" + localPort) || driverPort.equals("" + remotePort);
      return !isOfDriver && remotePort != MASTER_PORT;
    }
  }
}
