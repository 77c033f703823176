import { add, set } from "./svg.js";

// The application above, the nodes in a row below it, and what they copy from each other underneath.
const APPLICATION = { x: 95, y: 4, width: 210, height: 46, rx: 8 };
const NODE = { y: 104, width: 120, height: 78, rx: 8 };
const centre = (index) => 66 + index * 134;

/** Draws who reads and writes where, and who copies whom. */
export class Drawing {
  constructor(svg) {
    this.svg = svg;
    this.nodes = [];
    const marks = add(svg, "defs");
    for (const kind of ["reads", "writes", "copies", "waits"]) {
      const box = { id: `to-${kind}`, viewBox: "0 0 8 8", refX: 7, refY: 4, orient: "auto-start-reverse" };
      add(add(marks, "marker", { ...box, markerWidth: 5, markerHeight: 5 }), "path", { d: "M0 0L8 4L0 8Z", class: kind });
    }
    add(svg, "rect", { ...APPLICATION, class: "application" });
    add(svg, "text", { x: 200, y: 23, class: "title" }, "your application");
    this.work = add(svg, "text", { x: 200, y: 41 });
  }

  show(picture) {
    if (this.nodes.length === 0) {
      this.nodes = picture.nodes.map((node, index) => this.#node(index));
    }
    const reads = picture.nodes.reduce((sum, n) => sum + n.reads, 0);
    const writes = picture.nodes.reduce((sum, n) => sum + n.writes, 0);
    const waits = picture.waiting > 0 && writes === 0;
    this.work.textContent = waits ? `${reads} reads, ${waiting(picture)}` : `${reads} reads, ${writes} writes`;
    this.work.setAttribute("class", waits ? "waits" : "");
    const master = picture.nodes.findIndex((n) => n.role === "master");
    picture.nodes.forEach((node, index) => this.#show(node, index, master, picture));
  }

  #node(index) {
    const x = centre(index);
    const from = 200 + (index - 1) * 62;
    const line = (kind, aside) =>
      add(this.svg, "path", { d: `M${from + aside} 50L${x + aside} 102`, class: `flow ${kind}`, "marker-end": `url(#to-${kind})` });
    const group = add(this.svg, "g");
    add(group, "rect", { ...NODE, x: x - NODE.width / 2 });
    return {
      group,
      reads: line("reads", -7),
      writes: line("writes", 7),
      copies: add(this.svg, "path", { class: "flow copies", "marker-end": "url(#to-copies)" }),
      lag: add(this.svg, "text", { class: "lag" }),
      port: add(group, "text", { x, y: 124, class: "title" }),
      role: add(group, "text", { x, y: 140, class: "role" }),
      first: add(group, "text", { x, y: 158 }),
      second: add(group, "text", { x, y: 173 }),
    };
  }

  #show(node, index, masterIndex, picture) {
    const drawn = this.nodes[index];
    const master = picture.nodes[masterIndex];
    // A frozen master still takes calls: they hang in their connections.
    const hang = node === master && node.process === "frozen" && picture.waiting > 0;
    const running = node.process === "running";
    drawn.group.setAttribute("class", `node ${node.role} ${node.process}`);
    drawn.port.textContent = node.port;
    drawn.role.textContent = running ? node.role : `${node.role}, ${node.process}`;
    drawn.first.textContent = running ? `${node.reads} reads` : hang ? waiting(picture) : "";
    drawn.first.setAttribute("class", hang ? "waits" : "");
    drawn.second.textContent = running ? `${node.writes} writes` : "";
    shown(drawn.reads, node.reads > 0);
    shown(drawn.writes, node.writes > 0 || hang);
    drawn.writes.classList.toggle("hangs", hang);
    set(drawn.writes, { "marker-end": `url(#to-${hang ? "waits" : "writes"})` });

    const copies = node.role === "replica" && running && master?.process === "running";
    shown(drawn.copies, copies);
    shown(drawn.lag, copies);
    if (copies) {
      this.#arc(drawn, index, masterIndex);
      drawn.copies.classList.toggle("broken", !node.copies);
      drawn.lag.textContent = node.copies ? (node.lag < 0 ? "replicating" : `lag ${bytes(node.lag)}`) : "not in sync yet";
    }
  }

  #arc(drawn, to, from) {
    const bottom = NODE.y + NODE.height;
    const far = Math.abs(to - from) > 1;
    const depth = far ? 78 : 32;
    const start = centre(from) + Math.sign(to - from) * (far ? -14 : 24);
    const end = centre(to);
    const middle = (start + end) / 2;
    set(drawn.copies, { d: `M${start} ${bottom}Q${middle} ${bottom + 2 * depth} ${end} ${bottom + 3}` });
    set(drawn.lag, { x: middle, y: bottom + depth + 4 });
  }
}

function waiting({ waiting }) {
  return waiting === 1 ? "1 call waiting" : `${waiting} calls waiting`;
}

function shown(element, yes) {
  element.classList.toggle("hidden", !yes);
}

function bytes(count) {
  return count < 1000 ? `${count} B` : `${(count / 1000).toFixed(1)} kB`;
}
