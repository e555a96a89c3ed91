// Passes numbered messages from the test's ledger through a spout, a relay and a counter, with
// acknowledgements. Arguments: the ledger's host and port, and a word that the counter reports.
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import org.apache.storm.StormSubmitter;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.utils.Utils;

public class CountingTopology {
  public static void main(String[] args) throws Exception {
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("numbers", new Numbers(args));
    builder.setBolt("relay", new Relay(), 3).shuffleGrouping("numbers");
    builder.setBolt("counter", new Counter(args), 3).fieldsGrouping("relay", new Fields("number"));
    // Some programs pass all of storm.yaml, and many choose their own name.
    StormSubmitter.submitTopology("by-hand", Utils.readStormConfig(), builder.createTopology());
  }

  // The ledger answers each line with one line.
  static class Ledger {
    private final Socket socket;
    private final BufferedReader answers;

    Ledger(String[] args) {
      try {
        socket = new Socket(args[0], Integer.parseInt(args[1]));
        answers = new BufferedReader(new InputStreamReader(socket.getInputStream()));
      } catch (IOException error) {
        throw new UncheckedIOException(error);
      }
    }

    String ask(String line) {
      try {
        socket.getOutputStream().write((line + "\n").getBytes());
        return answers.readLine().trim();
      } catch (IOException error) {
        throw new UncheckedIOException(error);
      }
    }
  }

  static class Numbers extends BaseRichSpout {
    private static final long serialVersionUID = 1;
    private final String[] args;
    private final ArrayDeque<String> waiting = new ArrayDeque<>();
    private transient Ledger ledger;
    private transient SpoutOutputCollector collector;

    Numbers(String[] args) {
      this.args = args;
    }

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector out) {
      collector = out;
      ledger = new Ledger(args);
      ledger.ask("open " + args[2]);
    }

    public void nextTuple() {
      if (waiting.isEmpty()) {
        String numbers = ledger.ask("next " + args[2]);
        if (numbers.isEmpty()) Utils.sleep(200);
        else waiting.addAll(List.of(numbers.split(" ")));
      } else {
        String number = waiting.remove();
        collector.emit(List.of(number), number);
      }
    }

    public void ack(Object number) {
      ledger.ask("ack " + args[2] + " " + number);
    }

    public void fail(Object number) {
      waiting.add((String) number);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
      declarer.declare(new Fields("number"));
    }
  }

  static class Relay extends BaseBasicBolt {
    private static final long serialVersionUID = 1;

    public void execute(Tuple tuple, BasicOutputCollector collector) {
      collector.emit(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
      declarer.declare(new Fields("number"));
    }
  }

  static class Counter extends BaseBasicBolt {
    private static final long serialVersionUID = 1;
    private final String[] args;
    private transient Ledger ledger;

    Counter(String[] args) {
      this.args = args;
    }

    public void prepare(Map<String, Object> conf, TopologyContext context) {
      if (args[2].equals("crash")) throw new IllegalStateException("the counter cannot start");
      ledger = new Ledger(args);
      System.out.println("the counter is prepared with " + conf.get("counter.greeting"));
    }

    public void execute(Tuple tuple, BasicOutputCollector collector) {
      String error = ledger.ask("count " + args[2] + " " + tuple.getString(0));
      if (!error.isEmpty()) collector.reportError(new IllegalStateException(error));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  }
}
