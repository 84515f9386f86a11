const node = require('faultline');
const elements = new Set();

// The other nodes never hear about this element.
node.on('add', req => {
  elements.add(req.body.element);
  node.reply(req, { type: 'add_ok' });
});
node.on('read', req => node.reply(req, { type: 'read_ok', value: [...elements] }));

node.show(() => ({ elements }));
node.main();
