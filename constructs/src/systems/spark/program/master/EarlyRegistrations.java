// Ignores a worker's registration until that worker has reported its executors to the new leader.
//
// A new leader asks each stored worker for its executors. A worker that has lost its leader also
// registers by itself, on another connection. If the registration arrives first, Spark takes the
// worker for empty and kills its executors (Master.handleRegisterWorker, since SPARK-46346). The
// worker needs no answer, because the leader's question ends its attempts.
import java.lang.reflect.*;
import java.util.Map;
import org.apache.spark.deploy.DeployMessages;
import org.apache.spark.deploy.master.*;
import org.apache.spark.rpc.ThreadSafeRpcEndpoint;
import scala.runtime.*;

class EarlyRegistrations extends AbstractPartialFunction<Object, Object>
    implements InvocationHandler {
  private final Master master;

  private EarlyRegistrations(Master master) {
    this.master = master;
  }

  // Spark has no hook for a master's messages, so a proxy takes the master's place in its inbox.
  static void ignoreIn(Master master) throws Exception {
    Class<?>[] types = {ThreadSafeRpcEndpoint.class};
    Object proxy =
        Proxy.newProxyInstance(Master.class.getClassLoader(), types, new EarlyRegistrations(master));
    Object dispatcher = field(master.rpcEnv(), "dispatcher").get(master.rpcEnv());
    Object inbox = mastersEntryIn(mastersEntryIn(dispatcher));
    field(inbox, "endpoint").set(inbox, proxy);
  }

  // The dispatcher has a message loop for each endpoint's name, and a loop has an inbox for it.
  private static Object mastersEntryIn(Object owner) throws Exception {
    Object endpoints = field(owner, "endpoints").get(owner);
    return ((Map<?, ?>) endpoints).get("Master");
  }

  private static Field field(Object owner, String name) throws Exception {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    if ("receive".equals(method.getName())) return orElse(master.receive());
    try {
      return method.invoke(master, arguments);
    } catch (InvocationTargetException failure) {
      throw failure.getCause();
    }
  }

  public boolean isDefinedAt(Object message) {
    if (!(message instanceof DeployMessages.RegisterWorker)) return false;
    if (!master.idToWorker().contains(workerOf(message))) return false;
    Object stored = master.idToWorker().apply(workerOf(message));
    return "UNKNOWN".equals("" + ((WorkerInfo) stored).state());
  }

  public Object apply(Object message) {
    String worker = workerOf(message);
    DeadHosts.LOG.info(worker + " has yet to report its executors: ignoring its registration");
    return BoxedUnit.UNIT;
  }

  private static String workerOf(Object registration) {
    return ((DeployMessages.RegisterWorker) registration).id();
  }
}
