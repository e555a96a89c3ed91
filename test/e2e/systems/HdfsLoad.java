import java.io.IOException;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/**
 * One client that writes new files, reads old ones, and appends to a file that it keeps open. It repeats
 * nothing by itself, so each failure that Hadoop's client passes on is a line that begins with FAILED.
 */
public final class HdfsLoad {
  private static final int FILE_BYTES = 20_000;
  private static final AtomicInteger CLOSED = new AtomicInteger();

  public static void main(String[] arguments) throws IOException {
    FileSystem files = FileSystem.get(new Configuration());
    Random random = new Random();
    FSDataOutputStream open = files.create(new Path("/open"));
    repeat(() -> write(files, CLOSED.get()));
    repeat(() -> CLOSED.get() == 0 ? "idle" : read(files, random.nextInt(CLOSED.get())));
    repeat(() -> {
      open.write('x');
      open.hflush();
      return "flushed " + open.getPos();
    });
  }

  private static void repeat(Callable<String> step) {
    new Thread(() -> {
      while (true) {
        try {
          Thread.sleep(1000);
          String done = step.call();
          System.out.println(done + " " + System.currentTimeMillis());
        } catch (Exception error) {
          System.out.println("FAILED " + error);
        }
      }
    }).start();
  }

  private static String write(FileSystem files, int number) throws Exception {
    byte[] content = contentOf(number);
    try (FSDataOutputStream file = files.create(new Path("/load/" + number))) {
      file.write(content);
    }
    CLOSED.incrementAndGet();
    byte[] digest = MessageDigest.getInstance("SHA-256").digest(content);
    return String.format("closed %d %064x", number, new BigInteger(1, digest));
  }

  private static String read(FileSystem files, int number) throws IOException {
    byte[] found = new byte[FILE_BYTES];
    try (FSDataInputStream file = files.open(new Path("/load/" + number))) {
      file.readFully(found);
    }
    if (!Arrays.equals(found, contentOf(number))) throw new IOException(number + " has changed");
    return "read " + number;
  }

  private static byte[] contentOf(int number) {
    byte[] content = new byte[FILE_BYTES];
    new Random(number).nextBytes(content);
    return content;
  }
}
