// Counts the lines of the files at its first argument, one task for each block, and writes the count
// to its second argument. It prints the hosts of each task's block. If the second argument is "blind",
// it hides them from Spark. spark-hdfs.long.test.ts puts it into HDFS as a jar.
import java.io.IOException;
import java.util.List;
import org.apache.hadoop.io.LongWritable;
import org.apache.hadoop.io.Text;
import org.apache.hadoop.mapred.FileSplit;
import org.apache.hadoop.mapred.InputSplit;
import org.apache.hadoop.mapred.JobConf;
import org.apache.hadoop.mapred.TextInputFormat;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

public class SparkLines extends TextInputFormat {
  public static void main(String[] args) {
    try (JavaSparkContext spark = new JavaSparkContext(new SparkConf())) {
      spark.hadoopConfiguration().setBoolean("blind", args[1].equals("blind"));
      // The executors can read and filter only if they have fetched the jar.
      long lines =
          spark
              .hadoopFile(args[0], SparkLines.class, LongWritable.class, Text.class)
              .filter(line -> line._2().getLength() > 0)
              .count();
      spark.parallelize(List.of("lines: " + lines), 1).saveAsTextFile(args[1]);
    }
  }

  @Override
  public InputSplit[] getSplits(JobConf job, int least) throws IOException {
    InputSplit[] splits = super.getSplits(job, least);
    for (int task = 0; task < splits.length; task++) {
      FileSplit block = (FileSplit) splits[task];
      System.out.println("block " + task + " on " + String.join(" ", block.getLocations()));
      if (job.getBoolean("blind", false))
        splits[task] =
            new FileSplit(block.getPath(), block.getStart(), block.getLength(), new String[0]);
    }
    return splits;
  }
}
