// A server that answers with its name, and a client that uses Go's own resolver.
//
//	probe serve                   HTTP on port 80, and UDP on port 53
//	probe ask   tcp|udp HOST PORT prints one answer
//	probe watch tcp|udp HOST PORT asks for ever, on a new connection each time
//	probe hold  tcp|udp HOST PORT asks for ever, on one socket
//	probe tell  udp HOST PORT TEXT sends one datagram, which the server prints
package main

import (
	"bufio"
	"fmt"
	"net"
	"os"
	"strings"
	"time"
)

const told = "told: "

func main() {
	if os.Args[1] == "serve" {
		serve(os.Getenv("NAME") + " " + os.Getenv("COVEY_NODE") + "\n")
	}
	mode, network, address := os.Args[1], os.Args[2], net.JoinHostPort(os.Args[3], os.Args[4])
	if mode == "tell" {
		socket, err := net.Dial(network, address)
		check(err)
		_, err = socket.Write([]byte(told + os.Args[5]))
		check(err)
		return
	}
	var socket net.Conn
	for {
		var err error
		answer := ""
		if socket == nil {
			socket, err = net.DialTimeout(network, address, 10*time.Second)
		}
		if err == nil {
			answer, err = ask(socket, network)
		}
		if err != nil {
			answer = "failed: " + err.Error()
		}
		fmt.Println(answer)
		if mode == "ask" {
			return
		}
		if mode == "watch" && socket != nil {
			socket.Close()
			socket = nil
		}
		time.Sleep(20 * time.Millisecond)
	}
}

func ask(socket net.Conn, network string) (string, error) {
	patience := map[string]time.Duration{"tcp": 10 * time.Second, "udp": 2 * time.Second}
	socket.SetDeadline(time.Now().Add(patience[network]))
	if _, err := socket.Write([]byte("GET / HTTP/1.1\r\n\r\n")); err != nil {
		return "", err
	}
	lines := bufio.NewReader(socket)
	if network == "tcp" {
		if err := skipHead(lines); err != nil {
			return "", err
		}
	}
	line, err := lines.ReadString('\n')
	return strings.TrimSpace(line), err
}

func skipHead(lines *bufio.Reader) error {
	for {
		if line, err := lines.ReadString('\n'); err != nil || line == "\r\n" {
			return err
		}
	}
}

func serve(name string) {
	packets, err := net.ListenPacket("udp", ":53")
	check(err)
	go func() {
		for buffer := make([]byte, 1500); ; {
			if size, from, err := packets.ReadFrom(buffer); err == nil {
				if text := string(buffer[:size]); strings.HasPrefix(text, told) {
					fmt.Println(text)
				}
				packets.WriteTo([]byte(name), from)
			}
		}
	}()
	listener, err := net.Listen("tcp", ":80")
	check(err)
	page := []byte(fmt.Sprintf("HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s", len(name), name))
	for {
		socket, err := listener.Accept()
		check(err)
		go func() {
			defer socket.Close()
			for lines := bufio.NewReader(socket); skipHead(lines) == nil; {
				socket.Write(page)
			}
		}()
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
