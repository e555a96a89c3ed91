// Ends the connections of a driver or an executor to dead hosts, so that a task which reads from one
// fails or asks another replica at once. A driver also drops the executors of those hosts, and
// tells how many workers its tasks need.
//
// Spark loads it as a source of metrics, and goes on without a source that it cannot load. So a
// driver also works with workers that lack this class.
import com.codahale.metrics.Gauge;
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
    if (isDriver()) exitUnlessRegistered();
    try {
      if (!STARTED.getAndSet(true)) new Watch().start();
    } catch (Exception failure) {
      DeadHosts.LOG.warn("Covey does not know this Java, so Spark waits for dead hosts: " + failure);
    }
  }

  // An executor loads its sources of metrics before it has a SparkEnv.
  private static boolean isDriver() {
    return SparkEnv.get() != null;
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
    MetricRegistry registry = new MetricRegistry();
    if (isDriver() && SparkEnv.get().conf().contains("spark.covey.worker.cores"))
      registry.register("wantedMilliWorkers", new Demand());
    return registry;
  }

  // The workers that the unfinished tasks of the running stages could use, in thousandths.
  static class Demand implements Gauge<Object> {
    public Object getValue() {
      SparkConf conf = SparkEnv.get().conf();
      long cores = conf.getLong("spark.executor.cores", 1);
      long byCores = conf.getLong("spark.covey.worker.cores", 1) / cores;
      long byMemory = conf.getSizeAsMb("spark.covey.worker.memory") / conf.getSizeAsMb("spark.executor.memory");
      long tasksEach = Math.max(1, cores / conf.getLong("spark.task.cpus", 1));
      long executors = (unfinishedTasks() + tasksEach - 1) / tasksEach;
      executors = Math.max(executors, conf.getLong("spark.dynamicAllocation.minExecutors", 1));
      executors = Math.min(executors, conf.getLong("spark.dynamicAllocation.maxExecutors", executors));
      executors = Math.min(executors, conf.getLong("spark.cores.max", executors * cores) / cores);
      return Long.valueOf(executors * 1000 / Math.max(1, Math.min(byCores, byMemory)));
    }

    private static long unfinishedTasks() {
      Option<?> active = SparkContext$.MODULE$.getActive();
      if (active.isEmpty()) return 0;
      SparkStatusTracker tracker = ((SparkContext) active.get()).statusTracker();
      long tasks = 0;
      for (int id : tracker.getActiveStageIds()) {
        Option<?> found = tracker.getStageInfo(id);
        if (found.isEmpty()) continue;
        SparkStageInfo stage = (SparkStageInfo) found.get();
        tasks += Math.max(0, stage.numTasks() - stage.numCompletedTasks());
      }
      return tasks;
    }
  }

  static class Watch extends DeadHosts {
    // Executors get the property, and the driver has the variable.
    private final String driverPort =
        System.getProperty("spark.driver.port", "" + System.getenv("PORT_DRIVER"));

    Watch() throws Exception {}

    // No master would name these executors if the leader has died with them.
    void look() throws Exception {
      if (formerNodes.isEmpty()) return;
      TaskSchedulerImpl scheduler = scheduler();
      if (scheduler == null) return;
      StandaloneSchedulerBackend backend = (StandaloneSchedulerBackend) scheduler.backend();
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
    // executors. These stay, so that it outlives a host that is only cut off for a while. But an
    // open request to a dropped executor would hold up the application's end for two minutes.
    boolean mayCut(int localPort, String host, int remotePort) {
      if (!driverPort.equals("" + localPort))
        return !driverPort.equals("" + remotePort) && remotePort != MASTER_PORT;
      TaskSchedulerImpl scheduler = scheduler();
      return scheduler != null && !scheduler.hasExecutorsAliveOnHost(host);
    }

    // Null in an executor, and in a driver whose application does not run on the cluster.
    private static TaskSchedulerImpl scheduler() {
      Option<?> active = SparkContext$.MODULE$.getActive();
      if (active.isEmpty()) return null;
      SparkContext context = (SparkContext) active.get();
      if (!(context.schedulerBackend() instanceof StandaloneSchedulerBackend)) return null;
      return (TaskSchedulerImpl) context.taskScheduler();
    }
  }
}
