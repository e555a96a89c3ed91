// Stores uploads in a bucket, with Amazon's SDK on its defaults: PUT and GET /uploads/NAME, and GET /uploads.
// POST /load measures the bucket.
const { Buffer } = require("node:buffer");
const console = require("node:console");
const { randomBytes, randomUUID } = require("node:crypto");
const { createServer } = require("node:http");
const { isIP, Socket } = require("node:net");
const { performance } = require("node:perf_hooks");
const process = require("node:process");
const { buffer, json } = require("node:stream/consumers");
const { pipeline } = require("node:stream/promises");
const { URL } = require("node:url");
const s3 = require("@aws-sdk/client-s3");
const { Upload } = require("@aws-sdk/lib-storage");

const { S3_BUCKET: Bucket, AWS_ENDPOINT_URL, LISTEN = "0.0.0.0" } = process.env;
const client = new s3.S3Client();
const partBytes = 5 * 2 ** 20;

// A test must never reach Amazon or a metadata service, so the app ends before such a connection.
const endpoint = new URL(AWS_ENDPOINT_URL).hostname;
const { connect } = Socket.prototype;
Socket.prototype.connect = function (...words) {
  const { host } = [words[0]].flat()[0];
  const isOwn = isIP(endpoint) ? endpoint.startsWith("127.") : endpoint.endsWith(".internal");
  if (isOwn && [endpoint, `${Bucket}.${endpoint}`].includes(host))
    return connect.apply(this, words);
  console.error(`the SDK asked a stranger: ${host}`);
  process.exit(1);
};

/** The SDK has three ways to send a checksum: in a header, after a stream, and for each part. */
async function store(Key, request) {
  const ContentLength = Number(request.headers["content-length"]);
  if (ContentLength > partBytes)
    return new Upload({ client, params: { Bucket, Key, Body: request } }).done();
  const Body = ContentLength > 2 ** 20 ? request : await buffer(request);
  return client.send(new s3.PutObjectCommand({ Bucket, Key, Body, ContentLength }));
}

async function names() {
  const all = [];
  for await (const { Contents = [] } of s3.paginateListObjectsV2({ client }, { Bucket }))
    all.push(...Contents.map(({ Key }) => Key));
  return all;
}

/** Eight clients upload `count` objects, and then download them. The answer has both rates a second. */
async function load({ count, bytes }) {
  const keys = Array.from({ length: count }, () => randomUUID());
  const content = randomBytes(bytes);
  const rateOf = async (work) => {
    const [queue, beganMs] = [keys.values(), performance.now()];
    const clients = Array.from({ length: 8 }, async () => {
      for (const Key of queue) await work(Key);
    });
    await Promise.all(clients);
    return (1000 * count) / (performance.now() - beganMs);
  };
  // Garage stores equal blocks only once.
  const bodyOf = (Key) => Buffer.concat([Buffer.from(Key), content], bytes);
  const send = (command) => client.send(command);
  const uploads = await rateOf((Key) =>
    send(new s3.PutObjectCommand({ Bucket, Key, Body: bodyOf(Key) })),
  );
  const downloads = await rateOf(async (Key) =>
    buffer((await send(new s3.GetObjectCommand({ Bucket, Key }))).Body),
  );
  return { uploads, downloads };
}

async function answer(request, response) {
  const Key = decodeURIComponent(request.url.slice("/uploads/".length));
  if (request.url === "/") return response.end("ready");
  if (request.url === "/load") return response.end(JSON.stringify(await load(await json(request))));
  if (Key === "") return response.end(JSON.stringify(await names()));
  if (request.method === "GET")
    return pipeline((await client.send(new s3.GetObjectCommand({ Bucket, Key }))).Body, response);
  if (request.method === "PUT") await store(Key, request);
  else await client.send(new s3.DeleteObjectCommand({ Bucket, Key }));
  response.end();
}

createServer((request, response) => {
  answer(request, response).catch((error) => {
    console.error(request.method, request.url, String(error));
    if (response.headersSent) response.destroy();
    else response.writeHead(error.$metadata?.httpStatusCode ?? 502).end(String(error));
  });
}).listen(8000, LISTEN);
process.on("SIGTERM", () => process.exit(0));
