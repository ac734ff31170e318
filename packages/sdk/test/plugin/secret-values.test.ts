/** Which variables are secrets. A process never forgets one, so each case has its own value. */

import { expect, test } from "vitest";
import { maskSecrets, protectEnvironment } from "../../src/internal/index.ts";

test.each([
  ["MYDB_PASSWORD", "hunter2", "hunter2"],
  ["PGPASSWORD", "opensesame", "opensesame"],
  ["MYSQL_PWD", "/starts-like-a-path", "/starts-like-a-path"],
  ["AWS_SECRET_ACCESS_KEY", "/wJalr/K7MDENG+bPx", "/wJalr/K7MDENG+bPx"],
  ["NOMAD_TOKEN", "0a1b2c-3d4e\n", "0a1b2c-3d4e"],
  ["REDISCLI_AUTH", "r3d1s-word", "r3d1s-word"],
  ["DB_PASSWORD_2", "s3cond-word", "s3cond-word"],
  ["MYDB_PASSWORD_PROD", "pr0d-word", "pr0d-word"],
  ["MYDB_PASSWORD_READER", "r3ader-word", "r3ader-word"],
  ["API_TOKEN_STAGING", "st4ging-word", "st4ging-word"],
  ["MYDB_PW", "sh0rt-name", "sh0rt-name"],
  ["MYDB_DSN", "app:in-the@dsn@tcp(db:3306)/shop", "in-the@dsn"],
  ["MYDB_CONFIG", String.raw`{"db":{"password": "in\"json"}}`, 'in"json'],
  ["MYDB_HEADER", "Authorization: Bearer in-the-header", "in-the-header"],
  ["MYDB_API_KEY", "plainword", "plainword"],
  ["STRIPE_KEY", "sk_4eC39HqLyjWDarjtT1zd", "sk_4eC39HqLyjWDarjtT1zd"],
  ["ETCDCTL_USER", "root:3tcd-word", "3tcd-word"],
  ["DATABASE_URL", "db://app:in%20the-url@host/shop", "in the-url"],
  ["CONNECTION", "Server=db;Password=in-the-string;Port=1", "in-the-string"],
  ["API_SECRET", 'quoted "and" encoded', "quoted%20%22and%22%20encoded"],
  ["PRIVATE_KEY", "BEGIN\nMIIEvQIBADANBgkqhkiG9w0\nEND", "MIIEvQIBADANBgkqhkiG9w0"],
])("the secret of %s is masked", (name, value, quoted) => {
  const message = `login with ${quoted} was refused`;
  expect(maskSecrets(message)).toBe(message);
  protectEnvironment({ [name]: value });
  expect(maskSecrets(message)).toBe("login with *** was refused");
});

test.each([
  ["PWD", "/srv/project"],
  ["OLDPWD", "/srv/other"],
  ["GIT_ASKPASS", "ask-for-it"],
  ["SSH_AUTH_SOCK", "/run/agent.1"],
  ["DB_PASSWORD_FILE", "/run/secrets/db"],
  ["ETCDCTL_KEY", "certs/mistyped.pem"],
  ["PGSSLKEY", "/run/secrets/client-key"],
  ["BUILDKITE_STEP_KEY", "conformance"],
  ["SONAR_PROJECT_KEY", "com.example:webshop-backend-2"],
  ["TOKEN_TTL", "3600000"],
  ["PASSWORD_ENCRYPTION", "scram-sha-256"],
  ["DB_PASSWORD_SOURCE", "/run/secrets/source"],
  ["SECRET_NAME", "shop-login"],
  ["MATRIX", '{"key":"sqlite","name":"ubuntu"}'],
  ["CI_JOB_IMAGE", "node:bookworm@sha256:0a1b"],
  ["PROXY_BYPASS", "localhost"],
  ["SHORT_PASSWORD", "admin"],
  ["PGPASSWORD", "postgres"],
  ["ORIGIN", "ssh://git@example.com/project"],
  ["USER", "another-user"],
])("the value of %s stays", (name, value) => {
  protectEnvironment({ [name]: value });
  expect(maskSecrets(`cannot use ${value}`)).toBe(`cannot use ${value}`);
});

test("a secret that is a plain word is masked only as a whole word", () => {
  protectEnvironment({ WORD_PASSWORD: "connect" });
  expect(maskSecrets("connect: connection lost")).toBe("***: connection lost");
});
