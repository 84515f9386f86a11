// The search of the manual. A page need not have every word of a question: MiniSearch scores each
// word in each section, and the sections that have more of the rare words come first.

import MiniSearch from "../../tests/page/node_modules/minisearch/dist/es/index.js";
import { WORD, isStopWord, stemOf, synonymsOf, wordsOf } from "./words.mjs";

/**
 * @typedef {object} Section
 * @property {string} path of its page, from the root of the manual
 * @property {string} title of its page
 * @property {string} anchor
 * @property {string} heading the title again, for the start of a page
 * @property {string} text
 * @property {string} topics further phrases by which it is found, with commas between them
 * @property {number} weight how likely readers are to look for it, up to 1
 */
/**
 * @typedef {object} Matches where one word of a question occurs
 * @property {string} stem
 * @property {string[]} stems those that were found, which include synonyms and guesses
 * @property {Map<number, number>} scores by the index of the section
 * @property {number} rarity
 */

const QUERY_CHARACTERS_MAX = 300;
const COMPLETIONS_MAX = 20;
/** A shorter word with one letter changed is often another word: "latex" is not "later". */
const TYPO_LETTERS_MIN = 6;
/** How much a match counts, beside one of the word itself in the text. */
const WEIGHTS = { title: 2, heading: 1.5, topics: 3, synonym: 0.8, page: 2 };
/** The share by which a score rises if the question has a whole heading, title, phrase or topic. */
const BONUSES = { heading: 0.5, title: 0.5, phrase: 0.6, topic: 3 };
const EXCERPT_WORDS = 28;
const EXCERPT_LEAD_WORDS = 4;

/** @type {(numbers: number[]) => number} */
const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);

export class Search {
  /** @param {Section[]} sections */
  constructor(sections) {
    this.sections = sections;
    /** Every word of the manual, with its stem. @type {Map<string, string>} */
    this.stems = new Map();
    this.index = new MiniSearch({
      fields: ["title", "heading", "topics", "text"],
      tokenize: wordsOf,
      processTerm: (word) => {
        if (!this.stems.has(word)) this.stems.set(word, stemOf(word));
        return this.stems.get(word);
      },
      searchOptions: { processTerm: (stem) => stem, boost: WEIGHTS },
    });
    this.index.addAll(sections.map((section, id) => ({ id, ...section })));
    this.keywords = sections.map(({ title, heading, topics, text }) => ({
      title: this.keywordsOf(title),
      heading: this.keywordsOf(heading),
      topics: topics.split(",").map((topic) => this.keywordsOf(topic)),
      all: ` ${this.keywordsOf(`${heading} ${topics} ${text}`).join(" ")} `,
    }));
  }

  /** The stems of a text of the manual, without its stop words. @param {string} text */
  keywordsOf(text) {
    return wordsOf(text).filter((it) => !isStopWord(it)).map((word) => this.stems.get(word) ?? "");
  }

  /**
   * The matching sections of each page, best first, and the stems that matched. Words in double
   * quotes must occur as they are.
   * @param {string} question
   */
  find(question) {
    const query = question.slice(0, QUERY_CHARACTERS_MAX);
    const all = [...new Set(wordsOf(query))];
    const words = all.every(isStopWord) ? all : all.filter((word) => !isStopWord(word));
    const matches = words.map((word) => this.matchesOf(word));
    const spaced = (/** @type {string} */ text) => ` ${wordsOf(text).join(" ")} `;
    const phrases = query.match(/["“][^"”]+["”]/g)?.map(spaced) ?? [];
    /** @type {Map<string, Section[]>} */
    const pages = new Map();
    for (const section of this.ranked(matches)) {
      const { path, heading, text } = section;
      if (!phrases.every((phrase) => spaced(`${heading} ${text}`).includes(phrase))) continue;
      pages.set(path, [...pages.get(path) ?? [], section]);
    }
    return { pages: [...pages.values()], stems: new Set(matches.flatMap(({ stems }) => stems)) };
  }

  /** @param {Matches[]} matches @returns {Section[]} */
  ranked(matches) {
    const onPages = matches.map(({ scores }) => {
      /** @type {Record<string, number>} */
      const counts = {};
      for (const id of scores.keys()) {
        const { path } = this.sections[id];
        counts[path] = (counts[path] ?? 0) + 1;
      }
      return counts;
    });
    const bonus = this.bonusFor(matches);
    const scored = this.sections.map((section, id) => {
      const coverage = sum(matches.map(({ scores, rarity }, word) => {
        // A page that has a word in many sections is about that word.
        const count = onPages[word][section.path] ?? 0;
        return rarity * (Number(scores.has(id)) + WEIGHTS.page * count / (count + 2));
      }));
      const score = sum(matches.map(({ scores }) => scores.get(id) ?? 0));
      return { section, score: score && score * coverage * section.weight * (1 + bonus(id)) };
    });
    return scored.filter(({ score }) => score > 0).sort((one, other) => other.score - one.score)
      .map(({ section }) => section);
  }

  /** @param {Matches[]} matches @returns {(id: number) => number} */
  bonusFor(matches) {
    const asked = new Set(matches.flatMap(({ stems }) => stems));
    const pairs = matches.slice(1).map(({ stem }, at) => ` ${matches[at].stem} ${stem} `);
    /** @type {(items: string[], counts: (item: string) => boolean) => number} */
    const share = (items, counts) => items.filter(counts).length / Math.max(1, items.length);
    return (id) => {
      const { title, heading, topics, all } = this.keywords[id];
      const hasTopic = topics.some((topic) => share(topic, (stem) => asked.has(stem)) === 1);
      return (hasTopic ? BONUSES.topic : 0) +
        BONUSES.title * share(title, (stem) => asked.has(stem)) +
        BONUSES.heading * share(heading, (stem) => asked.has(stem)) +
        BONUSES.phrase * share(pairs, (pair) => all.includes(pair));
    };
  }

  /** @param {string} word @returns {Matches} */
  matchesOf(word) {
    const stem = stemOf(word);
    let hits = this.index.search(stem).concat(synonymsOf(stem).flatMap((synonym) =>
      this.index.search(synonym, { boostTerm: () => WEIGHTS.synonym })));
    if (hits.length === 0) hits = this.guesses(word);
    /** @type {Map<number, number>} */
    const scores = new Map();
    for (const { id, score } of hits) scores.set(id, score + (scores.get(id) ?? 0));
    const rarity = Math.log(1 + this.sections.length / (1 + scores.size));
    // A common word must not count as rare only because few headings have it.
    const best = Math.max(...scores.values());
    for (const [id, score] of scores) scores.set(id, rarity * Math.sqrt(score / best));
    return { stem, scores, rarity, stems: hits.flatMap(({ terms }) => terms) };
  }

  /** A word that the manual lacks may be unfinished or mistyped. @param {string} word */
  guesses(word) {
    const longer = [...this.stems].filter(([known]) => known.startsWith(word));
    const stems = [...new Set(longer.map(([, stem]) => stem))];
    if (stems.length > 0) {
      return stems.slice(0, COMPLETIONS_MAX).flatMap((stem) => this.index.search(stem));
    }
    return word.length < TYPO_LETTERS_MIN ? [] : this.index.search(stemOf(word), { fuzzy: 0.2 });
  }

  /**
   * The part of a section that has most of these stems, in pieces. Every second one is a match.
   * @param {Section} section
   * @param {Set<string>} stems
   */
  excerpt({ text }, stems) {
    const words = [...text.matchAll(WORD)];
    const found = words.map(([word]) => this.stems.get(word.toLowerCase()) ?? "")
      .map((stem) => (stems.has(stem) ? stem : ""));
    const counts = found.map((stem, at) => (stem
      ? new Set(found.slice(at, at + EXCERPT_WORDS - EXCERPT_LEAD_WORDS)).add("").size : 0));
    const first = Math.max(0, counts.indexOf(Math.max(...counts)) - EXCERPT_LEAD_WORDS);
    const end = first + EXCERPT_WORDS;
    const marks = words.slice(first, end).filter((_, at) => found[first + at])
      .flatMap((word) => [word.index, word.index + word[0].length]);
    const cuts = [first > 0 ? words[first].index : 0, ...marks];
    return cuts.map((start, at) => text.slice(start, cuts[at + 1] ?? words[end]?.index));
  }
}
