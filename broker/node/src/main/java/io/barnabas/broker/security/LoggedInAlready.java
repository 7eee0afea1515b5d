package io.barnabas.broker.security;

import io.barnabas.broker.request.ApiHandler;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.SaslAuthenticateRequest;
import io.barnabas.protocol.message.SaslAuthenticateResponse;
import io.barnabas.protocol.message.SaslHandshakeRequest;
import io.barnabas.protocol.message.SaslHandshakeResponse;

/**
 * Answers those who want to log in where there is no login, or again where a login has no end. Who
 * may log in is with {@link SaslLogin} and does not come here.
 */
public final class LoggedInAlready {
  public static final ApiHandler<SaslHandshakeRequest> HANDSHAKE =
      call ->
          call.answer(new SaslHandshakeResponse().errorCode(ErrorCode.ILLEGAL_SASL_STATE.code()));

  public static final ApiHandler<SaslAuthenticateRequest> AUTHENTICATE =
      call ->
          call.answer(
              new SaslAuthenticateResponse()
                  .errorCode(ErrorCode.ILLEGAL_SASL_STATE.code())
                  .errorMessage(
                      "SaslAuthenticate request received after successful authentication"));

  private LoggedInAlready() {}
}
