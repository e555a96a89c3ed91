// Spark's own recovery, in ZooKeeper or in a folder, with a master that acts on Covey's knowledge: it
// waits neither for the session of a dead leader nor for the heartbeats of a dead worker.
import java.io.*;
import java.util.*;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.*;
import org.apache.curator.framework.recipes.leader.*;
import org.apache.curator.retry.RetryNTimes;
import org.apache.spark.SparkConf;
import org.apache.spark.deploy.DeployMessages;
import org.apache.spark.deploy.master.*;
import org.apache.spark.rpc.RpcTimeout;
import org.apache.spark.serializer.Serializer;
import org.apache.zookeeper.KeeperException;
import scala.concurrent.duration.FiniteDuration;
import scala.reflect.ClassTag$;

public class Recovery extends StandaloneRecoveryModeFactory {
  private static final String ZOOKEEPER_URL = "spark.deploy.zookeeper.url";

  private final SparkConf conf;
  private final StandaloneRecoveryModeFactory ofSpark;

  public Recovery(SparkConf conf, Serializer serializer) {
    super(conf, serializer);
    this.conf = conf;
    if (conf.contains(ZOOKEEPER_URL)) ofSpark = new ZooKeeperRecoveryModeFactory(conf, serializer);
    else ofSpark = new FileSystemRecoveryModeFactory(conf, serializer);
  }

  public PersistenceEngine createPersistenceEngine() {
    return ofSpark.createPersistenceEngine();
  }

  public LeaderElectionAgent createLeaderElectionAgent(LeaderElectable master) {
    if (!watch(master) || !conf.contains(ZOOKEEPER_URL))
      return ofSpark.createLeaderElectionAgent(master);
    try {
      return new Election(master, conf);
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
  }

  // Every lookup by reflection comes before the first change, so an unknown Spark stays as it is.
  private static boolean watch(LeaderElectable master) {
    try {
      WorkerWatch watch = new WorkerWatch((Master) master);
      EarlyRegistrations.ignoreIn((Master) master);
      watch.start();
      return true;
    } catch (Throwable failure) {
      DeadHosts.LOG.warn("Covey does not know this Spark, which uses its own recovery", failure);
      report("reflection fails: " + failure);
      return false;
    }
  }

  // known-spark.sh makes a standing problem of this file.
  private static void report(String reason) {
    try {
      PrintWriter file = new PrintWriter(new File(System.getenv("SPARK_CONF_DIR"), "unknown-spark"));
      file.println(reason);
      file.close();
    } catch (IOException failure) {
      DeadHosts.LOG.warn("Cannot report that as a problem: " + failure);
    }
  }

  // Removes the workers of dead hosts, which tells the applications and starts other executors.
  static class WorkerWatch extends DeadHosts {
    private final Master master;
    private final Object question;
    private final Object completeRecovery;
    private final Object checkTimeouts;

    WorkerWatch(Master master) throws Exception {
      this.master = master;
      question = message("DeployMessages$RequestMasterState");
      completeRecovery = message("master.MasterMessages$CompleteRecovery");
      checkTimeouts = message("master.MasterMessages$CheckForWorkerTimeOut");
    }

    // ZooKeeper's client would wait 40 s for a dead server.
    boolean mayCut(int localPort, String host, int remotePort) {
      return (master.conf().get(ZOOKEEPER_URL, "") + ",").contains(":" + remotePort + ",");
    }

    void look() throws Exception {
      // The master may be waiting for a dead ZooKeeper, and this thread must end that connection.
      RpcTimeout patience = new RpcTimeout(new FiniteDuration(3L, TimeUnit.SECONDS), "Covey's watch");
      Object answer = master.self().askSync(question, patience, ClassTag$.MODULE$.Any());
      DeployMessages.MasterStateResponse state = (DeployMessages.MasterStateResponse) answer;
      if ("RECOVERING".equals("" + state.status())) endRecovery(state);
      else removeDeadWorkers(state.workers());
    }

    private void endRecovery(DeployMessages.MasterStateResponse state) throws Exception {
      Set<String> awaited = new HashSet<String>();
      for (WorkerInfo worker : state.workers())
        if ("UNKNOWN".equals("" + worker.state())) awaited.add(addressOf(worker.host()));
      for (ApplicationInfo application : state.activeApps())
        if ("UNKNOWN".equals("" + application.state()))
          awaited.add(addressOf(application.driver().address().host()));
      if (awaited.isEmpty() || !deadAmong(awaited).equals(awaited)) return;
      LOG.warn("Covey has lost " + awaited + ", which does not answer: recovering without it");
      master.self().send(completeRecovery);
    }

    private void removeDeadWorkers(WorkerInfo[] workers) throws Exception {
      Set<String> hosts = new HashSet<String>();
      for (WorkerInfo worker : workers)
        if (!"DEAD".equals("" + worker.state())) hosts.add(addressOf(worker.host()));
      Set<String> dead = deadAmong(hosts);
      if (dead.isEmpty()) return;
      LOG.warn("Covey has lost " + dead + ", which does not answer: removing its workers");
      // A worker whose heartbeat is overdue may register again if its host comes back.
      long overdueMs = (master.conf().getLong("spark.worker.timeout", 60L) + 1) * 1000;
      for (WorkerInfo worker : workers)
        if (dead.contains(addressOf(worker.host())))
          worker.lastHeartbeat_$eq(System.currentTimeMillis() - overdueMs);
      master.self().send(checkTimeouts);
    }

    // Janino cannot name an object of Scala that lies in another one.
    private static Object message(String name) throws Exception {
      return Class.forName("org.apache.spark.deploy." + name + "$").getField("MODULE$").get(null);
    }
  }

  // This is Spark's election, at the same path, but each master writes its address into its node.
  // So the others can delete the node of a leader that is gone, 60 s before its session ends.
  static class Election implements LeaderElectionAgent, LeaderLatchListener, Runnable {
    private final LeaderElectable master;
    private final CuratorFramework zookeeper;
    private final String folder;
    private final LeaderLatch latch;

    Election(LeaderElectable master, SparkConf conf) throws Exception {
      this.master = master;
      // The timeouts are Spark's, but its client would pause for 5 s and more after a lost connection.
      String url = conf.get(ZOOKEEPER_URL);
      zookeeper = CuratorFrameworkFactory.newClient(url, 60000, 15000, new RetryNTimes(120, 500));
      zookeeper.start();
      folder = conf.get("spark.deploy.zookeeper.dir") + "/leader_election";
      latch = new LeaderLatch(zookeeper, folder, DeadHosts.addressOf(System.getenv("HOST")));
      latch.addListener(this);
      latch.start();
      Thread thread = new Thread(this, "covey-election");
      thread.setDaemon(true);
      thread.start();
    }

    public LeaderElectable masterInstance() {
      return master;
    }

    public void isLeader() {
      master.electedLeader();
    }

    // The master exits.
    public void notLeader() {
      master.revokedLeadership();
    }

    public void run() {
      while (true) {
        try {
          Thread.sleep(1000);
          checkFirstInLine();
        } catch (KeeperException.NoNodeException deleted) {
          // Another master was faster.
        } catch (Exception failure) {
          DeadHosts.LOG.warn("Cannot check whether the leader is gone: " + failure);
        }
      }
    }

    private void checkFirstInLine() throws Exception {
      boolean leads = latch.hasLeadership();
      String own = latch.getOurPath();
      String first = firstInLine();
      if (own == null || own.equals(first)) return;
      // The others took this leader for dead while it was cut off, and the latch does not notice.
      if (leads) notLeader();
      else if (first != null && isGone(first)) {
        DeadHosts.LOG.warn("The master that was first in line is gone: deleting " + first);
        zookeeper.delete().forPath(first);
      }
    }

    // A node's name ends with its place in line, in ten digits.
    private String firstInLine() throws Exception {
      TreeMap<String, String> line = new TreeMap<String, String>();
      Object children = zookeeper.getChildren().forPath(folder);
      for (Object child : (List<?>) children) {
        String name = "" + child;
        line.put(name.substring(name.length() - 10), name);
      }
      return line.isEmpty() ? null : folder + "/" + line.get(line.firstKey());
    }

    private boolean isGone(String node) throws Exception {
      Object data = zookeeper.getData().forPath(node);
      String address = new String((byte[]) data, "UTF-8");
      // A host has one master, so this is the node of its predecessor.
      if (address.equals(latch.getId())) return true;
      if (DeadHosts.addressesOf(System.getenv("SPARK_MASTERS")).contains(address)) return false;
      return !DeadHosts.knock(Collections.singleton(address), false).isEmpty();
    }
  }
}
