// Shipping turns each order into a shipment.
package main

import (
	"context"
	"log"
	"os"
	"strings"
	"time"

	"github.com/Shopify/sarama"
)

type sendFunc func(sarama.SyncProducer, *sarama.ProducerMessage) error

// Bug: Sarama gives up after three retries. The error is only logged, so the order is committed without a shipment.
func faultySend(producer sarama.SyncProducer, shipment *sarama.ProducerMessage) error {
	if _, _, err := producer.SendMessage(shipment); err != nil {
		log.Print(err)
	}
	return nil
}

// Fix: the error ends the consumer's session, and the next session starts at the same order.
func fixedSend(producer sarama.SyncProducer, shipment *sarama.ProducerMessage) error {
	_, _, err := producer.SendMessage(shipment)
	return err
}

type shipper struct {
	producer sarama.SyncProducer
	send     sendFunc
}

func (shipper) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (shipper) Cleanup(sarama.ConsumerGroupSession) error { return nil }

func (s shipper) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for order := range claim.Messages() {
		shipment := &sarama.ProducerMessage{Topic: "shipments", Value: sarama.ByteEncoder(order.Value)}
		if err := s.send(s.producer, shipment); err != nil {
			return err
		}
		session.MarkMessage(order, "")
	}
	return nil
}

func run(ctx context.Context, bootstrapServers string, send sendFunc) error {
	config := sarama.NewConfig()
	config.ClientID = "shipping"
	config.Version = sarama.V2_1_0_0
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Producer.Return.Successes = true
	config.Consumer.Offsets.Initial = sarama.OffsetOldest
	// Without this, Sarama 1.22 sends version 1 of OffsetCommit, which Kafka 4 has removed.
	config.Consumer.Offsets.Retention = 24 * time.Hour
	brokers := strings.Split(bootstrapServers, ",")
	producer, err := sarama.NewSyncProducer(brokers, config)
	if err != nil {
		return err
	}
	defer producer.Close()
	group, err := sarama.NewConsumerGroup(brokers, "shipping", config)
	if err != nil {
		return err
	}
	defer group.Close()
	for err == nil && ctx.Err() == nil {
		err = group.Consume(ctx, []string{"orders"}, shipper{producer, send})
	}
	return err
}

func main() {
	log.Fatal(run(context.Background(), os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), fixedSend))
}
