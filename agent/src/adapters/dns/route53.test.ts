/** The answers of Amazon's documentation that moto does not give. */
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { set } from "../../../test/dns/zone-contract";
import { Route53Zone } from "./route53";

const asked: string[] = [];
let answers: (readonly [status: number, body: string])[];
let zone: Route53Zone;
const server = createServer((request, response) => {
  asked.push(`${request.url} ${request.headers.authorization}`);
  const [status, body] = answers.shift() ?? [500, ""];
  response.writeHead(status).end(`<?xml version="1.0"?>\n${body}`);
});

beforeAll(async () => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  const terms = { zone: "example.test", ttlSeconds: 60, hostedZoneId: "Z1", accessKeyId: "AKIA1" };
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  zone = new Route53Zone({ ...terms, provider: "route53" }, "secret", origin);
});
afterAll(() => server.close().closeAllConnections());

const page = (name: string, parts: string, end: string) =>
  [
    200,
    `<ListResourceRecordSetsResponse><ResourceRecordSets><ResourceRecordSet><Name>${name}.example.test.</Name><Type>A</Type>${parts}</ResourceRecordSet></ResourceRecordSets>${end}</ListResourceRecordSetsResponse>`,
  ] as const;
const records =
  "<TTL>60</TTL><ResourceRecords><ResourceRecord><Value>192.0.2.1</Value></ResourceRecord></ResourceRecords>";

it("reads wildcards, aliases and routing policies, and continues within a weighted name", async () => {
  const more =
    "<IsTruncated>true</IsTruncated><NextRecordName>b.example.test.</NextRecordName><NextRecordType>A</NextRecordType><NextRecordIdentifier>two</NextRecordIdentifier>";
  answers = [
    page("\\052", records, more),
    page("b", `<SetIdentifier>two</SetIdentifier><Weight>1</Weight>${records}`, more),
    page(
      "c",
      "<AliasTarget><DNSName>x</DNSName></AliasTarget>",
      "<IsTruncated>false</IsTruncated>",
    ),
  ];
  expect(await zone.read()).toEqual([
    set("*", "A", "192.0.2.1"),
    set("b", "ALIAS"),
    { ...set("c", "ALIAS"), ttlSeconds: undefined },
  ]);
  expect(asked[1]).toMatch(
    /\/Z1\/rrset\?name=b.example.test.&type=A&identifier=two&maxitems=300 .*AKIA1\/\d+\/us-east-1\/route53\//,
  );
});

const error = (code: string, message = "why") =>
  `<ErrorResponse><Error><Code>${code}</Code><Message>${message}</Message></Error></ErrorResponse>`;

it.each([
  [400, error("Throttling"), { isRefusal: false, retryAfterMs: 1000 }],
  [400, error("PriorRequestNotComplete"), { isRefusal: false, retryAfterMs: 1000 }],
  [400, error("InvalidChangeBatch"), { isRefusal: true }],
  [
    400,
    "<InvalidChangeBatch><Messages><Message>why</Message></Messages></InvalidChangeBatch>",
    { isRefusal: true, message: "Route 53 answers InvalidChangeBatch: why" },
  ],
  [
    403,
    error("SignatureDoesNotMatch", "why\n\nThe Canonical String"),
    { isRefusal: false, message: "Route 53 answers SignatureDoesNotMatch: why" },
  ],
  [503, "", { isRefusal: false, message: "Route 53 answers 503" }],
])("judges %d %s", async (status, body, judged) => {
  answers = [[status, body]];
  const change = { before: undefined, after: set("a", "A", "192.0.2.1") };
  await expect(zone.change([change])).rejects.toMatchObject(judged);
});
