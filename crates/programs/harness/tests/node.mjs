// A node for every workload. Its arguments name its mistakes; without any it is right.
import { closeSync, writeFileSync, writeSync } from 'node:fs';

const [mistake, detail] = process.argv.slice(2);
let [me, all, ids, count, hasTopology] = ['', [], 0, 0, false];
const [seen, sums, registers, callbacks] = [new Set(), {}, new Map(), new Map()];

// It waits for a full pipe, so that floods take no memory here.
function write(text, stream = 1) {
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length; ) {
    try {
      at += writeSync(stream, bytes, at);
    } catch (error) {
      if (error.code !== 'EAGAIN') process.exit(0);
    }
  }
}
const line = (dest, body, src = me) => `${JSON.stringify({ src, dest, body })}\n`;
const send = (dest, body, src) => write(line(dest, body, src));
const hang = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60_000);
const others = () => all.filter((node) => node !== me);
const gossip = () => others().forEach((to) => send(to, { type: 'gossip', seen: [...seen], sums }));

// What n1 does in place of its second reply.
const accidents = {
  nonsense: () => write('got a \u001b[31mrequest\n'),
  'no-body': () => write('{"src":"n1","dest":"c1"}\n'),
  'not-utf8': () => write(Buffer.from([0x7b, 0xff, 0x0a])),
  stranger: () => send('n7', { type: 'hello' }),
  'two-services': () => send('lin-kv', { type: 'read_ok' }, 'lin-kv'),
  deep: ({ src }) => send(src, { deep: JSON.parse('['.repeat(900) + ']'.repeat(900)) }),
  'endless-line': () => { for (;;) write('x'.repeat(65536)); },
  'blank-flood': () => { for (;;) write('\n'.repeat(65536)); },
  bulk: () => { for (let i = 0; i < 30; i++) send('n0', { type: 'bulk', pad: 'x'.repeat(1e6) }); },
  die: () => { write('out of luck\n', 2); process.exit(3); },
  close: () => { closeSync(1); hang(); },
  hang,
};

function register({ type, key, value, from, to }) {
  if (type === 'write') return registers.set(key, value) && {};
  if (!registers.has(key)) return { type: 'error', code: 20 };
  if (type === 'read') return { value: registers.get(key) };
  return registers.get(key) === from ? registers.set(key, to) && {} : { type: 'error', code: 22 };
}

// The logs of kafka and the keys of transactions. Only n0 keeps them, unless the node is wrong.
const data = {};
const fromEach = (keys, value) => Object.fromEntries(keys.map((key) => [key, value(key)]));
const stores = {
  send: ({ key, msg }) => ({ offset: (data[key] ??= []).push(msg) - 1 }),
  poll: ({ offsets }) => {
    const pairs = (key) => (data[key] ?? []).map((msg, offset) => [offset, msg]);
    const from = (key) => pairs(key).slice(offsets[key], offsets[key] + 3);
    return { msgs: fromEach(Object.keys(offsets), from) };
  },
  commit_offsets: () => ({}),
  list_committed_offsets: ({ keys }) => ({ offsets: fromEach(keys, () => 0) }),
  txn: ({ txn }) => ({
    txn: txn.map(([kind, key, value]) => {
      if (kind === 'r') return [kind, key, data[key] ?? null];
      data[key] = kind === 'w' ? value : [...(data[key] ?? []), value];
      return [kind, key, value];
    }),
  }),
};

function start({ src, body }, reply) {
  [me, all] = [body.node_id, body.node_ids];
  write(`${me} is up\n`, 2);
  if (mistake === 'no-newline') return write(line(src, { type: 'init_ok' }).trim());
  if (mistake === 'no-in-reply-to') return send(src, { type: 'init_ok' });
  if (mistake === 'slow-init') send(others()[0], { type: 'bulk', number: 0, pad: '' });
  if (mistake === 'untidy') {
    write(`\n${line(me, { type: 'bulk', pad: '' }).replace('{', '{"x":1,')}`);
  }
  if (mistake === 'chatter' && me === 'n1') {
    for (let i = 0; i < 600; i++) write(`${'x'.repeat(65535)}\n`, 2);
    write('enough\n', 2);
  }
  if (mistake === 'short-logs') write('y\n'.repeat(3_000_000), 2);
  for (let number = 0; mistake === 'large' && me === 'n1' && number < 3; number++) {
    send('n0', { type: 'bulk', number, pad: 'x'.repeat(300_000) });
  }
  reply({});
  if (mistake === 'bulk' && me === 'n0') hang();
}

function handle(message) {
  const { src, body } = message;
  const reply = (fields) =>
    send(src, { type: `${body.type}_ok`, ...fields, in_reply_to: body.msg_id });
  if (callbacks.has(body.in_reply_to)) return callbacks.get(body.in_reply_to)(body);
  if (mistake === 'slow-init' && body.node_id === 'n1' && !message.isLate) {
    return setTimeout(handle, 1000, { ...message, isLate: true });
  }
  if (body.type === 'bulk' && me === '') process.exit(5);
  if (body.type === 'init') return start(message, reply);
  if (mistake === 'silent' && me === 'n1' && body.type !== 'topology') return;
  if (mistake === 'needs-keys' && JSON.stringify(body.offsets) === '{}') process.exit(6);
  if (src.startsWith('c') && me === 'n1' && ++count === 2 && accidents[mistake]) {
    return accidents[mistake](message);
  }
  if (body.type === 'gossip') {
    if (mistake === 'needs-topology' && !hasTopology) process.exit(4);
    body.seen.forEach((value) => seen.add(value));
    for (const node in body.sums) sums[node] = Math.max(sums[node] ?? 0, body.sums[node]);
  } else if (body.type === 'bulk') {
    write(`bulk ${body.number} of ${body.pad.length}\n`, 2);
  } else if (body.type in stores) {
    if (me === 'n0' || mistake === 'wrong') reply(stores[body.type](body));
    else send('n0', body, src);
  } else if (mistake === 'refuse') {
    reply({ type: 'error', code: 11, text: '<b>not now</b>' });
  } else if (body.type === 'generate' && mistake === 'no-code' && ++ids % 5 === 0) {
    reply({ type: 'error', text: 'timeout' });
  } else if (body.type === 'echo' && mistake === 'late-log') {
    write(`${line(src, { type: 'echo_ok', echo: body.echo, in_reply_to: body.msg_id })}nonsense\n`);
    setTimeout(() => {
      write('one more line\n', 2);
      writeFileSync(detail, '');
    }, 100);
  } else if (body.type === 'echo') {
    reply({ echo: mistake === 'wrong' ? 'hello' : body.echo });
  } else if (body.type === 'generate' && mistake === 'wide') {
    const id = (1n << 100n) + BigInt(100 * ids++ + all.indexOf(me));
    write(line(src, { type: 'generate_ok', id: '?', in_reply_to: body.msg_id }).replace('"?"', id));
  } else if (body.type === 'generate') {
    reply({ id: mistake === 'wrong' ? ids++ : [me, ids++] });
  } else if (body.type === 'topology') {
    hasTopology = true;
    write(`neighbours: ${body.topology[me]}\n`, 2);
    reply(mistake === 'untidy' ? body.topology : {});
  } else if (body.type === 'broadcast' || body.type === 'add') {
    const share = `${body.delta < 0 ? '-' : '+'}${me}`;
    if ('delta' in body) sums[share] = (sums[share] ?? 0) + Math.abs(body.delta);
    else seen.add(body.message ?? body.element);
    const news = { type: 'gossip', seen: [body.message] };
    if (mistake === 'once') others().forEach((to) => send(to, news));
    else if (mistake !== 'wrong') gossip();
    reply(mistake === 'untidy' ? { message: body.message } : {});
  } else if (!('key' in body)) {
    const signed = Object.entries(sums).map(([share, sum]) => (share[0] === '-' ? -sum : sum));
    // As in Go, an empty list is null.
    const list = seen.size > 0 ? [...seen] : null;
    if (hasTopology) reply({ messages: list });
    else reply({ value: detail === 'set' ? list : signed.reduce((a, b) => a + b, 0) });
  } else if (mistake === 'wrong' || (mistake === 'forward' && me === 'n0')) {
    reply(register(body));
  } else if (mistake === 'forward') {
    send('n0', body, src);
  } else {
    callbacks.set(++ids, reply);
    send(mistake === 'service' ? detail : 'lin-kv', { ...body, msg_id: ids });
  }
}

if (mistake === 'retry') setInterval(gossip, 30);
if (mistake === 'needs-topology') setInterval(() => seen.size && gossip(), 5);
let rest = '';
process.stdin.setEncoding('utf8').on('end', process.exit).on('data', (text) => {
  const lines = (rest + text).split('\n');
  rest = lines.pop();
  lines.forEach((line) => handle(JSON.parse(line)));
});
