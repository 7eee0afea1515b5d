package io.barnabas.broker.transaction;

/** A producer in a transaction, as its requests name it. */
public record TransactionalProducer(String transactionalId, long producerId, short producerEpoch) {}
