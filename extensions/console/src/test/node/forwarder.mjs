// A TCP forwarder on the loopback interface, which loses connections as an SSH tunnel can.
import { connect, createServer } from 'node:net';

export async function forward(port) {
  const sockets = new Set();
  let connected = true;
  let trap;
  const server = createServer(client => {
    if (!connected) return client.destroy();
    const target = connect(port, '127.0.0.1');
    let request = '';
    let onReply;
    for (const [socket, other] of [[client, target], [target, client]]) {
      sockets.add(socket.setNoDelay());
      socket.on('error', () => {}).on('close', () => sockets.delete(socket) && other.end());
    }
    client.on('data', data => {
      request = (/^(GET|POST) \//.test(data) ? '' : request) + data;
      if (trap?.pattern.test(request)) {
        [onReply, trap] = [trap, undefined];
        if (onReply.part === 'request') return onReply.spring();
      }
      target.write(data);
    });
    // The server performs the action before it ends the reply's last chunk.
    target.on('data', data => onReply ? `${data}`.endsWith('0\r\n\r\n') && onReply.spring() : client.write(data));
  });
  await new Promise(resolve => server.listen(0, '127.0.0.1', resolve));
  const reset = () => sockets.forEach(socket => socket.destroy());
  const link = {
    origin: `http://127.0.0.1:${server.address().port}`,
    disconnect() {
      connected = false;
      reset();
    },
    /** Accepts connections again, optionally for another port. */
    reconnect(otherPort = port) {
      [connected, port] = [true, otherPort];
    },
    /** Disconnects in place of the next matching 'request', or of its 'reply'. A brief loss ends at once. */
    lose: (part, pattern, brief = false) => new Promise(resolve => {
      trap = { part, pattern, spring: () => resolve(brief ? reset() : link.disconnect()) };
    }),
  };
  return link;
}
