// A producer and a worker with BullMQ's own defaults. Each line of output is EVENT JOB TIME.
const console = require("node:console");
const process = require("node:process");
const { setTimeout: sleep } = require("node:timers/promises");
const { Queue, Worker } = require("bullmq");
const Redis = require("ioredis");

const { REDIS_URL: url, QUEUE: name, COVEY_TASK_ID: task } = process.env;
const say = (event, job) => console.log(event, job, Date.now());
const complain = (error) => console.error(String(error));
// BullMQ demands this option for workers.
const connect = () => new Redis(url, { maxRetriesPerRequest: null }).on("error", complain);

async function produce() {
  const connection = connect();
  const queue = new Queue(name, { connection }).on("error", complain);
  for (let number = 0; ; number++) {
    const jobId = `${task}-${number}`;
    say("asked", jobId);
    await queue.add("work", {}, { jobId, removeOnComplete: true });
    say("added", jobId);
    await connection.rpush(`${name}-bell`, jobId);
    await sleep(200);
  }
}

async function work() {
  const connection = connect();
  new Worker(name, async ({ id }) => say("done", id), { connection }).on("error", complain);
  // This command has no time-out, so only a reset ends it when the primary's host dies.
  const listener = connect();
  for (;;) say("heard", (await listener.blpop(`${name}-bell`, 0))[1]);
}

void { produce, work }[process.argv[2]]();
