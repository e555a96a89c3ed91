// A server that tells who has asked it, and its clients. PROTOCOL is tcp or udp.
//
//	talk serve PORT...                     answers "SERVICE NODE CLIENT" by TCP and UDP
//	talk ask    PROTOCOL HOST PORT [COUNT] prints each answer, or "refused", or another fault
//	talk large  udp HOST PORT              asks with a datagram that needs several packets
//	talk watch  PROTOCOL HOST PORT         asks for ever, and prints each change of the outcome
//	talk hold   tcp HOST PORT              keeps a connection, and prints how it ends
//	talk expect WORD HOST PORT             fails unless the first word of the outcome is WORD
package main

import (
	"bufio"
	"errors"
	"fmt"
	"net"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// A capture finds this text if a packet is not encrypted.
const question = "known-text-link\n"

func main() {
	mode, words := os.Args[1], os.Args[2:]
	if mode == "serve" {
		for _, port := range words {
			go serveStreams(port)
			go serveDatagrams(port)
		}
		select {}
	}
	protocol, address := words[0], net.JoinHostPort(words[1], words[2])
	switch mode {
	case "ask":
		count, _ := strconv.Atoi(append(words, "1")[3])
		for ; count > 0; count-- {
			fmt.Println(ask(protocol, address, question))
		}
	case "large":
		fmt.Println(ask(protocol, address, strings.Repeat("x", 4000)+question))
	case "watch":
		watch(protocol, address)
	case "hold":
		socket, err := net.Dial(protocol, address)
		check(err)
		fmt.Println("connected")
		_, err = socket.Read(make([]byte, 1))
		fmt.Println("ended:", err)
	case "expect":
		if outcome := ask("tcp", address, question); strings.Fields(outcome)[0] != words[0] {
			panic(outcome)
		}
	}
}

func ask(protocol, address, text string) string {
	socket, err := net.DialTimeout(protocol, address, 10*time.Second)
	answer := ""
	if err == nil {
		defer socket.Close()
		socket.SetDeadline(time.Now().Add(10 * time.Second))
		socket.Write([]byte(text))
		answer, err = bufio.NewReader(socket).ReadString('\n')
	}
	if errors.Is(err, syscall.ECONNREFUSED) {
		return "refused"
	}
	if err != nil {
		return "failed: " + err.Error()
	}
	return strings.TrimSpace(answer)
}

func watch(protocol, address string) {
	for last := ""; ; time.Sleep(50 * time.Millisecond) {
		outcome := ask(protocol, address, question)
		if word := strings.Fields(outcome)[0]; word != last {
			fmt.Println(outcome, time.Now().Format(time.StampMilli))
			last = word
		}
	}
}

func answerTo(client net.Addr) []byte {
	host, _, _ := net.SplitHostPort(client.String())
	return []byte(fmt.Sprintln(os.Getenv("COVEY_SERVICE"), os.Getenv("COVEY_NODE"), host))
}

func serveStreams(port string) {
	listener, err := net.Listen("tcp4", ":"+port)
	check(err)
	for {
		socket, err := listener.Accept()
		check(err)
		go func() {
			defer socket.Close()
			if _, err := bufio.NewReader(socket).ReadString('\n'); err == nil {
				socket.Write(answerTo(socket.RemoteAddr()))
			}
		}()
	}
}

func serveDatagrams(port string) {
	packets, err := net.ListenPacket("udp4", ":"+port)
	check(err)
	for buffer := make([]byte, 65536); ; {
		if _, client, err := packets.ReadFrom(buffer); err == nil {
			packets.WriteTo(answerTo(client), client)
		}
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
