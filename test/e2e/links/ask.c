/* `ask tcp|udp HOST PORT` prints an answer of probe.go. The C library resolves HOST. */
#define _POSIX_C_SOURCE 200809L
#include <netdb.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

int main(int count, char **words) {
  static const char request[] = "GET / HTTP/1.1\r\n\r\n";
  char answer[512] = {0};
  struct addrinfo wanted = {.ai_flags = AI_ADDRCONFIG}, *found;
  if (count != 4) return 2;
  alarm(10);
  wanted.ai_socktype = strcmp(words[1], "udp") == 0 ? SOCK_DGRAM : SOCK_STREAM;
  if (getaddrinfo(words[2], words[3], &wanted, &found) != 0) return 3;
  int to = socket(found->ai_family, found->ai_socktype, 0);
  if (connect(to, found->ai_addr, found->ai_addrlen) != 0 ||
      write(to, request, sizeof request - 1) < 0 || read(to, answer, sizeof answer - 1) < 0) {
    perror(words[2]);
    return 1;
  }
  const char *body = strstr(answer, "\r\n\r\n");
  fputs(body ? body + 4 : answer, stdout);
  return 0;
}
