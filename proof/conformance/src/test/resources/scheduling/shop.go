// Orders, a debounce and a retry loop with sarama. ScheduleApplicationsTest describes them.
package main

import (
	"fmt"
	"os"
	"time"

	"github.com/Shopify/sarama"
)

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func header(name string, value any) sarama.RecordHeader {
	return sarama.RecordHeader{Key: []byte(name), Value: []byte(fmt.Sprint(value))}
}

func main() {
	servers, topic := os.Args[1:2], os.Args[2]
	config := sarama.NewConfig()
	config.Version = sarama.V2_1_0_0 // the default of current releases; Debian's has no headers
	config.Producer.Return.Successes = true
	if topic == "round-robin" { // the default of kafka-go, whose Debian release has no headers either
		config.Producer.Partitioner = sarama.NewRoundRobinPartitioner
	}
	producer, err := sarama.NewSyncProducer(servers, config)
	check(err)
	send := func(key, value string, headers ...sarama.RecordHeader) {
		_, _, err := producer.SendMessage(&sarama.ProducerMessage{
			Topic: topic + "-later", Key: sarama.StringEncoder(key), Value: sarama.StringEncoder(value), Headers: headers})
		check(err)
	}

	for order := 0; order < 12; order++ {
		deadline := time.Now().Add([]time.Duration{time.Hour, -time.Second}[order%2])
		send(fmt.Sprint("order-", order), "expired", header("schedule-delay", time.Until(deadline)), header("schedule-id", "expiry"))
	}
	for order := 0; order < 12; order += 2 {
		send(fmt.Sprint("order-", order), "", header("schedule-cancel", "expiry"))
	}
	for left := 2; left >= 0; left-- {
		send("draft", fmt.Sprint(left), header("schedule-delay", time.Duration(left)*time.Hour), header("schedule-id", "save"))
	}
	send("job", "x", header("schedule-at", time.Now()), header("schedule-id", "retry"))

	consumer, err := sarama.NewConsumer(servers, config)
	check(err)
	records := make(chan *sarama.ConsumerMessage)
	for partition := int32(0); partition < 6; partition++ {
		reader, err := consumer.ConsumePartition(topic, partition, sarama.OffsetOldest)
		check(err)
		go func() {
			for record := range reader.Messages() {
				records <- record
			}
		}()
	}
	for seen := 0; seen < 14; seen++ {
		record := <-records
		var headers []sarama.RecordHeader
		for _, inherited := range record.Headers {
			headers = append(headers, *inherited)
		}
		for n := 0; n < 2 && string(record.Key) == "job" && len(record.Value) < 3; n++ {
			send("job", string(record.Value)+"x", append(headers, header("schedule-delay", time.Second))...)
		}
	}
}
