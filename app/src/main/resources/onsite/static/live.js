// What candidate and interviewer share: clocks that tick, and a line to the server that comes back.
const STILL_THERE = 30_000;
const WAIT_MAX = 10_000;

const two = (number) => String(number).padStart(2, "0");

/** Lets every clock of the page tick from where the server said it stands; parts may be replaced. */
export function tickClocks() {
  const seen = new WeakMap();
  const tick = () => {
    for (const clock of document.querySelectorAll(".clock")) {
      if (!seen.has(clock)) seen.set(clock, performance.now());
      const passed = clock.dataset.ticking ? (performance.now() - seen.get(clock)) / 1000 : 0;
      const seconds = Math.floor(Number(clock.dataset.seconds) + passed);
      const most = Number(clock.dataset.most);
      const unit = clock.querySelector(".unit"); // a clock with one counts down
      const shown = unit ? Math.abs(most - seconds) : seconds;
      const words = `${Math.floor(shown / 60)}:${two(shown % 60)}`;
      const time = clock.querySelector(".time");
      if (time.textContent !== words) time.textContent = words;
      if (unit) unit.textContent = seconds > most ? "over" : "left";
      clock.classList.toggle("over", seconds > most);
    }
    for (const bar of document.querySelectorAll("progress[data-ticking]")) {
      if (!seen.has(bar)) seen.set(bar, performance.now() - 1000 * bar.value);
      bar.value = (performance.now() - seen.get(bar)) / 1000;
    }
  };
  tick();
  setInterval(tick, 500);
}

/** Lets a button say what it waits for (`data-wait`), and keeps it from being pressed twice. */
export function showWaiting() {
  document.addEventListener("submit", (event) => {
    const form = event.target;
    const button = event.submitter ?? form.querySelector("button");
    const wait = button?.dataset.wait ?? form.dataset.wait;
    if (!wait || event.defaultPrevented) return;
    button.textContent = wait;
    setTimeout(() => (button.disabled = true));
  });
}

/**
 * A line to the server that is opened again when it breaks.
 *
 * @param onOpen called each time with what sends an object
 * @param onMessage called with each object that comes
 * @param onLost called when the line breaks
 * @param patience for a server that keeps talking: milliseconds of silence after which the line counts as broken
 * @returns what sends an object, and says whether it went
 */
export function openLine(path, { onOpen = () => {}, onMessage, onLost = () => {}, patience = Infinity }) {
  const url = new URL(path, location.href);
  url.protocol = url.protocol === "https:" ? "wss:" : "ws:";
  let socket = null;
  let wait = 500;
  let silence = 0;
  const send = (message) => {
    if (socket?.readyState !== WebSocket.OPEN) return false;
    socket.send(message ? JSON.stringify(message) : "");
    return true;
  };
  const lose = () => {
    clearTimeout(silence);
    socket.onopen = socket.onmessage = socket.onclose = null; // a dead connection takes minutes to close
    socket.close();
    dispatchEvent(new Event("onsite:disconnected"));
    onLost();
    setTimeout(open, wait);
    wait = Math.min(2 * wait, WAIT_MAX, patience / 4);
  };
  const listen = () => {
    clearTimeout(silence);
    if (patience < Infinity) silence = setTimeout(lose, patience);
  };
  const open = () => {
    socket = new WebSocket(url);
    socket.onopen = () => {
      wait = 500;
      onOpen(send);
    };
    socket.onmessage = (event) => {
      listen();
      onMessage(JSON.parse(event.data));
    };
    socket.onclose = lose;
    listen();
  };
  open();
  setInterval(send, STILL_THERE);
  return send;
}
