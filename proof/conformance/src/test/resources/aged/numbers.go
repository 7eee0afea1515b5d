// Sends each line of its input with sarama's defaults, and prints those that were acknowledged.
// The arguments: SERVERS TOPIC
package main

import (
	"bufio"
	"fmt"
	"log"
	"os"
	"strings"
	"sync"

	"github.com/Shopify/sarama"
)

func main() {
	config := sarama.NewConfig()
	config.Version = sarama.V2_1_0_0 // Kafka 4 refuses the default
	config.Producer.Return.Successes = true
	producer, err := sarama.NewSyncProducer(strings.Split(os.Args[1], ","), config)
	if err != nil {
		log.Fatal(err)
	}

	var sends sync.WaitGroup
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		sends.Add(1)
		go func(line string) {
			defer sends.Done()
			message := sarama.ProducerMessage{Topic: os.Args[2], Value: sarama.StringEncoder(line)}
			if _, _, err := producer.SendMessage(&message); err != nil {
				log.Print(err)
			} else {
				fmt.Println(line)
			}
		}(lines.Text())
	}
	sends.Wait()
}
