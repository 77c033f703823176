import { Drawing } from "./drawing.js";
import { Plot } from "./plot.js";

const $ = (id) => document.getElementById(id);

/** Which buttons a node has, and when. */
const ORDERS = {
  kill: { text: "Kill", when: (n) => n.process !== "killed" },
  freeze: { text: "Freeze", when: (n) => n.process === "running" },
  wake: { text: "Wake", when: (n) => n.process === "frozen" },
  start: { text: "Start", when: (n) => n.process === "killed" },
  promote: { text: "Make master", when: (n) => n.role === "replica" && n.copies },
};

const drawing = new Drawing($("drawing"));
const plot = new Plot($("plot"), $("top"));
let buttons = [];
let told = "";
let written = "";

const live = new EventSource("live");
live.onmessage = (event) => show(JSON.parse(event.data));
live.onerror = () => health("CLOSED", "The guestbook server is unreachable.");

function show(picture) {
  showHealth(picture);
  drawing.show(picture);
  plot.show(picture);
  showRates(picture);
  showKept(picture.kept);
  showSigning(picture);
  showOrders(picture.nodes);
  showMonitors(picture.monitors);
  showStory(picture);
  showEntries(picture.entries);
}

function health(status, reason) {
  $("status").textContent = status;
  $("status").className = status.toLowerCase().replace(" ", "-");
  $("reason").textContent = reason;
}

function showHealth({ status, reasons, waiting, nodes }) {
  const master = nodes.find((n) => n.role === "master");
  if (waiting === 0) {
    health(status, reasons[0] ?? "Reads and writes are served.");
  } else if (master?.process === "frozen") {
    health("CALLS WAITING", `Master ${master.port} is frozen. Calls to it get no reply until it is replaced.`);
  } else if (master?.process === "killed") {
    health("CALLS WAITING", `Master ${master.port} was killed. Writes block until it is replaced.`);
  } else {
    health("CALLS WAITING", reasons[0] ?? "Calls are waiting for replies.");
  }
}

/** An entry that is on its way waits as all writes do. */
function showSigning({ waiting }) {
  if ($("sign").querySelector("button").disabled && waiting > 0) {
    $("signed").textContent = "Waiting for a master ...";
  }
}

function showRates({ rates, errors }) {
  const now = rates[rates.length - 1];
  $("reads").textContent = now.reads;
  $("writes").textContent = now.writes;
  $("errors").textContent = now.errors;
  $("all-errors").textContent = errors;
}

function showKept({ durable, acknowledged, lost }) {
  $("acknowledged").textContent = acknowledged;
  $("lost").textContent = lost;
  $("promise").textContent = durable
    ? "Each write waits for a replica."
    : "With --async, a failover can lose the most recent writes.";
}

function showOrders(nodes) {
  if (buttons.length === 0) {
    buttons = nodes.map(({ port }) => {
      const column = append($("orders"), "div");
      return Object.entries(ORDERS).map(([order, { text }]) => {
        const button = append(column, "button", text);
        button.setAttribute("aria-label", `${text} ${port}`);
        button.onclick = () => send(`nodes/${port}/${order}`);
        return [order, button];
      });
    });
  }
  nodes.forEach((node, index) => buttons[index].forEach(([order, button]) => (button.hidden = !ORDERS[order].when(node))));
}

function showMonitors(monitors) {
  $("monitors").replaceChildren(
    ...monitors.map(({ name, opinion, content }) => {
      const item = document.createElement("li");
      item.className = content ? "" : "alarmed";
      append(item, "b", name);
      append(item, "span", opinion);
      return item;
    }),
  );
}

/** What was ordered last comes first, with all that followed below it. */
function showStory({ story, monitors }) {
  const now = JSON.stringify(story);
  if (story.length === 0 || now === told) {
    return;
  }
  told = now;
  const chapters = [];
  for (const moment of story) {
    if (moment.kind === "order" || chapters.length === 0) {
      chapters.unshift([]);
    }
    chapters[0].push(moment);
  }
  $("story").replaceChildren(...chapters.flat().map((moment) => line(moment, monitors.length)));
}

function line({ since, monitors, text, kind }, all) {
  const item = document.createElement("li");
  item.className = kind;
  append(item, "time", kind === "order" ? "" : `+${since.toLocaleString("en")} ms`);
  const words = append(item, "span", text);
  if (monitors.length > 0 && all > 1) {
    const who = monitors.length === all ? "all monitors" : `monitor${monitors.length > 1 ? "s" : ""} ${monitors.join(", ")}`;
    append(words, "small", who);
  }
  return item;
}

function showEntries(entries) {
  const now = JSON.stringify(entries);
  if (now === written) {
    return;
  }
  written = now;
  $("entries").replaceChildren(
    ...entries.map(({ at, name, text }) => {
      const item = document.createElement("li");
      append(item, "p", text);
      append(item, "small", `${name}, ${new Date(at).toLocaleTimeString()}`);
      return item;
    }),
  );
}

$("sign").onsubmit = async (event) => {
  event.preventDefault();
  const form = event.target;
  const button = form.querySelector("button");
  button.disabled = true;
  $("signed").textContent = "Saving ...";
  const { name, text } = form.elements;
  const entries = await send("entries", { name: name.value, text: text.value });
  if (entries) {
    showEntries(entries);
    text.value = "";
  }
  button.disabled = false;
};

/** What came back; nothing, and the reason below the form, if it was refused. */
async function send(where, content) {
  $("signed").textContent = content ? "Saving ..." : "";
  try {
    const answer = await fetch(where, { method: "POST", body: JSON.stringify(content ?? {}) });
    const body = await answer.json();
    $("signed").textContent = answer.ok ? "" : body.error;
    return answer.ok ? body : undefined;
  } catch {
    $("signed").textContent = "The guestbook server is unreachable.";
    return undefined;
  }
}

function append(parent, name, text = "") {
  const element = document.createElement(name);
  element.textContent = text;
  parent.append(element);
  return element;
}
