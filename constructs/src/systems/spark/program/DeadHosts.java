// Tells Spark's processes which hosts are dead. A dead host closes no connection, so Spark alone
// would wait for its timeouts, which must be long enough for a garbage collection.
//
// A host is dead if two witnesses agree: Covey has taken it out of DNS, and its kernel answers no
// connection. The kernel answers however busy or paused the host's processes are.
//
// Janino compiles this file (see WebLogin.java). It ignores type arguments, so values that come out
// of collections are cast from Object.
import java.io.*;
import java.lang.reflect.*;
import java.net.*;
import java.nio.channels.SocketChannel;
import java.util.*;
import javax.naming.*;
import javax.naming.directory.*;
import org.slf4j.*;

// A thread that looks at Covey's nodes about once a second.
abstract class DeadHosts extends Thread {
  static final Logger LOG = LoggerFactory.getLogger("covey");
  // Every node can reach this port of the others, and a node without a master refuses it.
  static final int MASTER_PORT = Integer.parseInt(System.getenv("SPARK_RPC_PORT"));

  // The kernel sends three packets for a connection within this time.
  private static final int ANSWERS_WITHIN_MS = 3500;

  // A host that has been silent is not asked again for this long, unless it returns to DNS.
  private static final long VERDICT_NANOS = 15000000000L;

  // The addresses of the nodes that are in DNS, and of those that this process has seen leave.
  private Set<String> nodes = new HashSet<String>();
  final Set<String> formerNodes = new HashSet<String>();
  private final Map<String, Long> silentAtNanos = new HashMap<String, Long>();
  private final Set<String> spared = new HashSet<String>();

  private final Method shutdown;
  private final Method localEnd;
  private final Method remoteEnd;
  private final Field descriptorNumber;

  // Fails in a Java whose private classes differ.
  DeadHosts() throws Exception {
    super("covey-dead-hosts");
    setDaemon(true);
    shutdown = ofNet("shutdown", new Class<?>[] {FileDescriptor.class, int.class});
    localEnd = ofNet("localAddress", new Class<?>[] {FileDescriptor.class});
    remoteEnd = ofNet("remoteAddress", new Class<?>[] {FileDescriptor.class});
    descriptorNumber = FileDescriptor.class.getDeclaredField("fd");
    descriptorNumber.setAccessible(true);
  }

  abstract void look() throws Exception;

  // Whether a connection to a dead host may be ended.
  abstract boolean mayCut(int localPort, String host, int remotePort);

  public void run() {
    String lastFailure = "";
    while (true) {
      try {
        // The answer grows with the cluster, so a large cluster is asked less often.
        Thread.sleep(1000 + 10 * nodes.size());
        readNodes();
        cutConnections();
        look();
        lastFailure = "";
      } catch (Exception failure) {
        if (!lastFailure.equals("" + failure)) LOG.warn("Cannot look for dead hosts: " + failure);
        lastFailure = "" + failure;
      }
    }
  }

  private void readNodes() throws Exception {
    Set<String> listed = addressesOf("covey");
    if (listed.isEmpty()) throw new NamingException("covey.service.consul has no address");
    Set<String> before = nodes;
    nodes = listed;
    formerNodes.addAll(before);
    formerNodes.removeAll(listed);
    spared.removeAll(listed);
    silentAtNanos.keySet().removeAll(listed);
    // A standby master then has the verdict ready when it becomes the leader.
    deadAmong(before);
  }

  // InetAddress would answer from a cache that is up to 30 s old.
  static Set<String> addressesOf(String service) throws NamingException {
    Hashtable<String, String> settings = new Hashtable<String, String>();
    settings.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
    settings.put("com.sun.jndi.dns.timeout.retries", "2");
    DirContext dns = new InitialDirContext(settings);
    Set<String> addresses = new HashSet<String>();
    try {
      Attribute found = dns.getAttributes(service + ".service.consul", new String[] {"A"}).get("A");
      for (int i = 0; found != null && i < found.size(); i++) addresses.add("" + found.get(i));
    } catch (NameNotFoundException none) {
      // No instance is healthy.
    } finally {
      dns.close();
    }
    return addresses;
  }

  static String addressOf(String host) throws UnknownHostException {
    return InetAddress.getByName(host).getHostAddress();
  }

  // The dead ones among these addresses of nodes.
  Set<String> deadAmong(Set<String> addresses) throws Exception {
    Set<String> unlisted = new HashSet<String>(addresses);
    unlisted.removeAll(nodes);
    Set<String> dead = new HashSet<String>();
    for (Object address : unlisted) {
      Object since = silentAtNanos.get(address);
      if (since != null && System.nanoTime() - ((Long) since).longValue() < VERDICT_NANOS)
        dead.add("" + address);
    }
    unlisted.removeAll(dead);
    for (Object address : knock(unlisted, true)) {
      silentAtNanos.put("" + address, Long.valueOf(System.nanoTime()));
      dead.add("" + address);
    }
    unlisted.removeAll(dead);
    for (Object address : unlisted)
      if (spared.add("" + address))
        LOG.warn(address + " has left Covey's DNS, but its kernel answers, so Spark keeps it");
    return dead;
  }

  // Connects to the masters' port of all addresses at once, and returns those that fail.
  static Set<String> knock(Set<String> addresses, boolean mayRefuse) throws Exception {
    Set<String> failed = new HashSet<String>(addresses);
    Map<String, SocketChannel> pending = new HashMap<String, SocketChannel>();
    try {
      for (Object address : addresses) pending.put("" + address, SocketChannel.open());
      // Rounds are counted, not time, so that a pause of this process condemns nobody.
      for (int round = 0; round <= ANSWERS_WITHIN_MS / 100 && !pending.isEmpty(); round++) {
        if (round > 0) Thread.sleep(100);
        for (Object address : pending.keySet().toArray()) {
          Object channel = pending.get(address);
          try {
            if (!isConnected((SocketChannel) channel, "" + address)) continue;
            failed.remove(address);
          } catch (ConnectException refused) {
            if (mayRefuse) failed.remove(address);
          } catch (SocketException unreachable) {
            // A router, or the lack of an answer to ARP, says that the host is away.
          }
          ((Closeable) channel).close();
          pending.remove(address);
        }
      }
    } finally {
      for (Object channel : pending.values()) ((Closeable) channel).close();
    }
    return failed;
  }

  private static boolean isConnected(SocketChannel channel, String address) throws IOException {
    if (channel.isConnectionPending()) return channel.finishConnect();
    channel.configureBlocking(false);
    return channel.connect(new InetSocketAddress(address, MASTER_PORT));
  }

  // Whoever uses such a connection sees its end, as if the other process had been killed. That holds
  // for every library, so also for the clients of HDFS and ZooKeeper.
  private void cutConnections() throws Exception {
    if (formerNodes.isEmpty()) return;
    Set<String> peers = new HashSet<String>();
    for (String number : new File("/proc/self/fd").list()) peers.add(peerOf(descriptor(number)));
    peers.retainAll(formerNodes);
    Set<String> dead = deadAmong(peers);
    if (dead.isEmpty()) return;
    LOG.warn("Covey has lost " + dead + ", which does not answer: ending the connections to it");
    int bothWays = 2;
    for (String number : new File("/proc/self/fd").list()) {
      FileDescriptor socket = descriptor(number);
      if (dead.contains(peerOf(socket)))
        shutdown.invoke(null, new Object[] {socket, Integer.valueOf(bothWays)});
    }
  }

  // The address at the other end, or null unless this is a connection that may be cut.
  private String peerOf(FileDescriptor socket) throws Exception {
    try {
      InetSocketAddress remote = endOf(socket, remoteEnd);
      String host = remote.getAddress().getHostAddress();
      return mayCut(endOf(socket, localEnd).getPort(), host, remote.getPort()) ? host : null;
    } catch (InvocationTargetException noConnection) {
      return null;
    }
  }

  private static InetSocketAddress endOf(FileDescriptor socket, Method end) throws Exception {
    return (InetSocketAddress) end.invoke(null, new Object[] {socket});
  }

  // Spark opens java.io and sun.nio.ch for reflection in all of its processes.
  private static Method ofNet(String name, Class<?>[] parameters) throws Exception {
    Method method = Class.forName("sun.nio.ch.Net").getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }

  private FileDescriptor descriptor(String number) throws Exception {
    FileDescriptor descriptor = new FileDescriptor();
    descriptorNumber.setInt(descriptor, Integer.parseInt(number));
    return descriptor;
  }
}
