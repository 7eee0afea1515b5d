package io.barnabas.config.quota;

/**
 * What a client may ask for.
 *
 * @param sharers all whose use counts together: as the quota is for a user, for a client id or for
 *     both
 * @param perSecond in the unit of the key
 */
public record QuotaLimit(QuotaKey key, QuotaEntity sharers, double perSecond) {}
