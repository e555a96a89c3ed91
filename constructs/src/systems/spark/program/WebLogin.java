// A servlet filter for basic authentication. Spark guards its pages only by such filters, and the
// one that it brings wants a bearer token, which a browser cannot send.
//
// Each container compiles it with Janino, which is among Spark's jars, so no image has to bring it.
// Janino does not know all of Java: keep to the language of Java 7.
import jakarta.servlet.*;
import jakarta.servlet.http.*;
import java.io.*;
import java.nio.file.Files;
import java.security.MessageDigest;

public class WebLogin implements Filter {
  private byte[] expected;

  public void init(FilterConfig config) throws ServletException {
    try {
      // prepare.sh leaves the one header that opens the pages in this file.
      File header = new File(System.getenv("SPARK_CONF_DIR"), "authorization");
      expected = Files.readAllBytes(header.toPath());
    } catch (IOException error) {
      throw new ServletException(error);
    }
  }

  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    String given = ((HttpServletRequest) request).getHeader("Authorization");
    if (given != null && MessageDigest.isEqual(given.getBytes("UTF-8"), expected)) {
      chain.doFilter(request, response);
      return;
    }
    HttpServletResponse refusal = (HttpServletResponse) response;
    refusal.setHeader("WWW-Authenticate", "Basic realm=Spark, charset=UTF-8");
    refusal.setStatus(401);
  }

  public void destroy() {}
}
