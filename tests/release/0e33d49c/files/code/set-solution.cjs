const node = require('faultline');
const elements = new Set(node.disk.get('elements') ?? []);

node.on('add', req => {
  elements.add(req.body.element);
  node.disk.set('elements', [...elements]);
  node.reply(req, { type: 'add_ok' });
});
node.on('read', req => node.reply(req, { type: 'read_ok', value: [...elements] }));
node.on('merge', req => req.body.elements.forEach(element => elements.add(element)));

setInterval(() => {
  for (const peer of node.nodeIds()) {
    if (peer !== node.nodeId()) node.send(peer, { type: 'merge', elements: [...elements] });
  }
}, 400);
node.main();
