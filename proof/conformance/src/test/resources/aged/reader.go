// Reads logs with sarama or kafka-go. Client.java describes the arguments and the output.
package main

import (
	"context"
	"crypto/md5"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"

	"github.com/Shopify/sarama"
	kafka "github.com/segmentio/kafka-go"
	_ "github.com/segmentio/kafka-go/gzip" // registers the codec
)

type read struct{ server, topic, start string }

func (r read) String() string {
	return r.server + "/" + r.topic + "/" + r.start
}

func (r read) offset(earliest int64) int64 {
	if offset, err := strconv.ParseInt(r.start, 10, 64); err == nil {
		return offset
	}
	return earliest
}

func (r read) report(offset int64, key, value []byte) {
	digest := "null"
	if value != nil {
		digest = fmt.Sprintf("%x", md5.Sum(value))
	}
	fmt.Printf("%s %d %x %s\n", r, offset, key, digest)
}

func withSarama(r read, version sarama.KafkaVersion) error {
	config := sarama.NewConfig()
	config.Version = version
	consumer, err := sarama.NewConsumer([]string{r.server}, config)
	if err != nil {
		return err
	}
	partition, err := consumer.ConsumePartition(r.topic, 0, r.offset(sarama.OffsetOldest))
	if err != nil {
		return err
	}
	for message := range partition.Messages() {
		r.report(message.Offset, message.Key, message.Value)
	}
	return io.EOF
}

func withKafkaGo(r read) error {
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: []string{r.server}, Topic: r.topic})
	// A new reader is positioned at the earliest offset.
	if err := reader.SetOffset(r.offset(reader.Offset())); err != nil {
		return err
	}
	for {
		message, err := reader.ReadMessage(context.Background())
		if err != nil {
			return err
		}
		r.report(message.Offset, message.Key, message.Value)
	}
}

func main() {
	follow := map[string]func(read) error{
		"sarama":     func(r read) error { return withSarama(r, sarama.NewConfig().Version) },
		"sarama-2.1": func(r read) error { return withSarama(r, sarama.V2_1_0_0) },
		"kafka-go":   withKafkaGo,
	}[os.Args[1]]
	for _, argument := range os.Args[2:] {
		parts := strings.Split(argument, "/")
		r := read{parts[0], parts[1], parts[2]}
		go func() { fmt.Println(r, "error", follow(r)) }()
	}
	io.Copy(io.Discard, os.Stdin)
}
