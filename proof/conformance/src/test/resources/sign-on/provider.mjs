// An identity provider on loopback. A user's name lists its groups: "ann+ops+interns".
// As by the library's defaults, access tokens are opaque and only userinfo has the groups.
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

const [port, ...redirects] = process.argv.slice(2);
const issuer = `http://127.0.0.1:${port}`;
const realNow = Date.now;
let fault = '';
Date.now = () => realNow() + ({ ahead: 2, behind: -2 }[fault] ?? 0) * 3600000;

const claimsOf = (sub) => {
  const [name, ...groups] = sub.split('+');
  const many = Array.from({ length: name === 'busy' ? 300 : 0 }, (_, n) => `a-group-with-a-rather-long-name-${n}`);
  return name === 'entra'
    ? { sub, _claim_names: { groups: 'src1' }, _claim_sources: { src1: { endpoint: `${issuer}/groups` } } }
    : { sub, preferred_username: name, groups: [...many, ...groups] };
};

const provider = new Provider(issuer, {
  clients: [{ client_id: 'console', client_secret: 'open sesame+/=', redirect_uris: redirects }],
  claims: { openid: ['sub'], profile: ['preferred_username'], groups: ['groups'] },
  pkce: { required: () => true },
  features: { devInteractions: { enabled: false } },
  findAccount: (_, accountId) => ({ accountId, claims: () => claimsOf(accountId) }),
});

const logIn = async (request, response, accountId) => {
  const grant = new provider.Grant({ accountId, clientId: 'console' });
  grant.addOIDCScope('openid profile groups');
  await provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } });
};

createServer((request, response) => {
  const { pathname, searchParams } = new URL(request.url, issuer);
  // Forgets who has logged in before.
  request.headers.cookie = request.headers.cookie?.replace(/_session[^;]*/g, '') ?? '';
  if (pathname === '/fault') {
    fault = searchParams.get('is');
    response.end('set');
  } else if (fault === 'down' || fault === pathname) {
    response.writeHead(503).end();
  } else if (!pathname.startsWith('/interaction/')) {
    provider.callback()(request, response);
  } else if (searchParams.has('username')) {
    logIn(request, response, searchParams.get('username')).catch((error) => response.writeHead(500).end(error.message));
  } else {
    response.writeHead(200, { 'Content-Type': 'text/html' }).end('<form><input name="username"></form>');
  }
}).listen(port, '127.0.0.1', () => console.log('listening'));
