// A worker that passes messages to a websocket and back. The site's security policy would not let a page open it.
const socket = new WebSocket(name);
const opened = new Promise((resolve) => (socket.onopen = resolve));
const pack = (message) => (message.kind === 'reply' ? { ...message, body: btoa(Array.from(message.body, (byte) => String.fromCharCode(byte)).join('')) } : message);
const unpack = (message) => (message.kind === 'reply' ? { ...message, body: Uint8Array.from(atob(message.body), (letter) => letter.charCodeAt(0)) } : message);

onmessage = ({ data }) => opened.then(() => socket.send(JSON.stringify(pack(data))));
socket.onmessage = ({ data }) => postMessage(unpack(JSON.parse(data)));
