// Counts the lines of the files at its first argument, one task for each block, and writes the count
// to its second argument. spark-hdfs.long.test.ts puts it into HDFS as a jar.
import java.util.List;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

public class SparkLines {
  public static void main(String[] args) {
    try (JavaSparkContext spark = new JavaSparkContext(new SparkConf())) {
      // The executors can run this function only if they have fetched the jar.
      long lines = spark.textFile(args[0]).filter(line -> !line.isEmpty()).count();
      spark.parallelize(List.of("lines: " + lines), 1).saveAsTextFile(args[1]);
    }
  }
}
