// The types of <fault-line>. The source is checked against them.
// Later releases may add fields, types of messages, and codes of errors.

/** The frame listens. */
export interface Ready {
  /** The release of the site. */
  version: string;
  /** The types of the messages that it accepts. */
  features: string[];
  /** The first line of the frame's script that is wrong, and why. */
  scriptError?: string;
  /** Whether only a check of that script fails, so that it still plays. */
  scriptPlays?: boolean;
}

export type Theme = "auto" | "light" | "dark" | "contrast";

/** A moment of a run. */
export interface Tick {
  /** Virtual microseconds. */
  timeUs: number;
  /** How many events have happened; in a swarm, the number of the slice. */
  events: number;
}

export interface NodeState {
  name: string;
  role: string;
  /** A number such as its term. */
  badge: number | null;
  condition: "up" | "down" | "paused";
}

export interface State extends Tick {
  protocol: string;
  title: string;
  playing: boolean;
  /** The latest event. */
  sentence: string;
  nodes: NodeState[];
}

export interface Milestone {
  kind: "stirs" | "settles" | "leads" | "act" | "broken";
  text: string;
  timeUs: number;
}

/** A question, and the reader's answer. Steps and answers count from 1. */
export interface Answer {
  step: number;
  text: string;
  chosen: number | null;
  right: number | null;
  correct: boolean | null;
}

/** A task, and whether the reader has solved it. */
export interface Task {
  step: number;
  text: string;
  solved: boolean;
  interventions: number;
}

/** The reader has come to the end of a story. */
export interface End {
  story: string;
  score: number;
  max: number;
}

export interface Results {
  /** `null` if the run has no story. */
  story: string | null;
  ended: boolean;
  score: number;
  max: number;
  questions: Answer[];
  tasks: Task[];
}

/** A picture of a step, as the text of an SVG file. */
export interface StepPicture {
  width: number;
  height: number;
  light: string;
  dark: string | null;
}

export interface Step {
  /** `null` for the only picture of a run without a story. */
  timeUs: number | null;
  /** Such as "(a)". */
  letter: string;
  /** Such as "1 of 4". */
  position: string;
  /** The paragraphs of its text, question and task. */
  caption: [style: "plain" | "em" | "code", text: string][][];
  answers: string[];
  /** The right answer to its question, with the reason. */
  verdict?: string | null;
  /** The author's name for the button that goes on. */
  button: string | null;
  /** The first is for paper. */
  pictures: StepPicture[];
}

/** A story as pictures, with the texts that a viewer needs in the same language. */
export interface Steps {
  title: string;
  back: string;
  next: string;
  unavailable: string;
  steps: Step[];
}

/** Where the reader stands in a course. */
export interface Progress {
  course: string;
  title: string;
  /** How many of `count` items are done. */
  done: number;
  count: number;
  score: number;
  max: number;
  /** The item that is shown, from 1. */
  item: number | null;
  /** Set for graded homework, whose points come from the receipt. */
  graded?: boolean;
  /** Set if only the place in a tour has changed, so that `record` may be stored later. */
  moved?: boolean;
  /** What `resume` takes. */
  record: string;
}

/**
 * The frame refuses a request with `message`, `scenario` or `command`. The element adds `site` if
 * no frame answers, `file` if `src` cannot be read, and `closed` if the frame is gone.
 */
export type ErrorCode = "message" | "scenario" | "command" | "site" | "file" | "closed";

/** What the promises of the element are rejected with. */
export declare class FaultLineError extends Error {
  constructor(code: ErrorCode, message: string);
  readonly code: ErrorCode;
}

/** All of these bubble. */
export interface FaultLineEventMap {
  "faultline-ready": CustomEvent<Ready>;
  "faultline-tick": CustomEvent<Tick>;
  "faultline-event": CustomEvent<Milestone>;
  "faultline-size": CustomEvent<{ height: number }>;
  "faultline-key": CustomEvent<{ key: "PageDown" | "PageUp" | "Escape" }>;
  "faultline-answer": CustomEvent<Answer & { story: string }>;
  "faultline-task": CustomEvent<Task & { story: string }>;
  "faultline-end": CustomEvent<End>;
  "faultline-progress": CustomEvent<Progress>;
  "faultline-error": CustomEvent<{ code: ErrorCode; message: string }>;
}

/** Each method waits until the frame is ready, and resolves when the frame has answered. */
export declare class FaultLineElement extends HTMLElement {
  /** Where the site is for all elements without the attribute `site`. */
  static site: string | undefined;
  /** Waits for the frame, and tells its release. */
  hello(): Promise<Ready>;
  /** Opens a link or its fragment, or the text of a scenario or course file. */
  load(what: { link: string } | { scenario: string }): Promise<void>;
  play(): Promise<void>;
  pause(): Promise<void>;
  step(): Promise<void>;
  stepBack(): Promise<void>;
  seek(moment: { timeUs: number } | { events: number }): Promise<void>;
  /** Virtual seconds per second; without a number, automatic. */
  setSpeed(speed?: number): Promise<void>;
  getState(): Promise<State>;
  /** The fragment of a link to this run and moment, without `#`. */
  getLink(): Promise<string>;
  /** Does what a clicker's key does. If the story has no use for it, `faultline-key` comes. */
  key(key: "PageDown" | "PageUp"): Promise<void>;
  /** Changes the colours until the host page changes its own. The attribute `theme` fixes them. */
  setTheme(theme: Theme): Promise<void>;
  /** The pictures and captions of the story that is shown. */
  getSteps(): Promise<Steps>;
  /** The answers and tasks of the story that is shown. */
  getResults(): Promise<Results>;
  /** From now on the host keeps the reader's progress, and the browser's storage does not. */
  resume(saved?: { record?: string; name?: string; student?: string }): Promise<void>;
  /** Sends any message, such as one of a later release, and gives the fields of its answer. */
  request(type: string, fields?: Record<string, unknown>): Promise<Record<string, unknown>>;
}

declare global {
  interface HTMLElementTagNameMap {
    "fault-line": FaultLineElement;
  }
  interface GlobalEventHandlersEventMap extends FaultLineEventMap {}
}
