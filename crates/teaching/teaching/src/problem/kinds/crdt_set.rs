//! CRDTs: the contents of an observed-remove set after some merges (Shapiro and others 2011).

use super::crdt_events::{Event, REPLICAS, before_ms, draw_merge, draw_plan, script, table};
use super::run_values::{as_text, play_on, values};
use super::writing::{arrow, letter, node, row_of, step, with_commas};
use crate::problem::random::Random;
use crate::problem::texts::{list, text};
use crate::problem::{Item, Kind, Part, Problem};
use faultline_scenario::Error;
use faultline_session::HeadlessRun;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "crdt-set",
    version: 1,
    protocol: "crdt",
    concepts: &["replicated-data-type", "tombstone"],
    generate,
};

const ITEMS: [&str; 4] = ["eggs", "jam", "milk", "tea"];
/// How many items all replicas have at first.
const INITIAL: usize = 2;

/// What the replicas know while an instance is drawn. Each update is a bit, which is also its tag.
#[derive(Default)]
struct Knowledge {
    seen: [u32; REPLICAS],
    removed: [u32; REPLICAS],
    /// The tags of each item.
    tags: [u32; ITEMS.len()],
}

/// An item that only one side of a merge has, because the other side has removed it.
struct Dispute {
    event: usize,
    item: &'static str,
    keeper: usize,
    remover: usize,
}

struct Instance {
    initial: Vec<&'static str>,
    /// The replica that has added these.
    founder: usize,
    events: Vec<Event>,
    disputes: Vec<Dispute>,
}

impl Knowledge {
    fn has(&self, at: usize, item: usize) -> bool {
        self.tags[item] & self.seen[at] & !self.removed[at] != 0
    }

    fn has_removed(&self, at: usize, item: usize) -> bool {
        !self.has(at, item) && self.tags[item] & self.removed[at] != 0
    }
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let Some(Instance { initial, founder, events, disputes }) = draw(random) else {
        return Ok(None);
    };
    let mut script = script(&events)?;
    for (at_ms, item) in (1..).zip(&initial) {
        script.request(at_ms, node(founder), json!({ "insert": item }));
    }
    let mut run = script.play(0)?;
    let mut summary = vec![step!(script, before_ms(0), "problem-crdt-set-rule", ["figure"])];
    for (index, event) in events.iter().enumerate() {
        let Event::Merge { at, from } = *event else { continue };
        let (before, after) = (sets(&mut run, index)?, sets(&mut run, index + 1)?);
        let mut sentences = vec![text!(
            "problem-crdt-set-merge",
            number = index + 1,
            at = letter(at),
            from = letter(from),
            own = braced(&before[at]),
            received = braced(&before[from]),
            merged = braced(&after[at]),
        )];
        for &Dispute { item, keeper, remover, .. } in disputes.iter().filter(|it| it.event == index)
        {
            let stays = after[at].iter().any(|kept| kept == item);
            let id = if stays { "problem-crdt-set-stays" } else { "problem-crdt-set-goes" };
            sentences.push(text!(
                id,
                item = item,
                keeper = letter(keeper),
                remover = letter(remover)
            ));
        }
        let targets = [row_of(at), format!("{}#state", arrow(from, at))];
        let words =
            text!("problem-crdt-set-merge-words", at = letter(at), merged = braced(&after[at]));
        script.step(before_ms(index + 1), sentences.join(" "), targets, words);
        summary.push(sentences.join(" "));
    }
    let last = sets(&mut run, events.len())?;
    let all = list(last.iter().map(|set| braced(set)));
    step!(script, before_ms(events.len()) + 2, "problem-crdt-set-result", ["figure"], sets = all);
    let part = |at: usize| {
        let label = text!("problem-crdt-replica", at = letter(at));
        Part::set(ITEMS.map(Item::plain).into(), &last[at]).labelled(label)
    };
    Ok(Some(Problem {
        statement: text!("problem-crdt-set-statement", initial = list(&initial)),
        given: vec![table(&events)],
        question: text!("problem-crdt-set-question"),
        instance: json!({ "initial": initial, "events": events }),
        parts: (0..REPLICAS).map(part).collect(),
        explanation: summary.join("\n\n"),
        solution: script.scenario()?,
    }))
}

/// An instance in which an addition wins one dispute, and a removal wins another.
fn draw(random: &mut Random) -> Option<Instance> {
    let (items, founder) = (random.shuffled(0..ITEMS.len()), random.index(REPLICAS));
    let mut known = Knowledge { seen: [(1 << INITIAL) - 1; REPLICAS], ..Knowledge::default() };
    (0..INITIAL).for_each(|index| known.tags[items[index]] = 1 << index);
    // No replica adds an item twice, since the protocol would drop its first tag from the picture.
    let mut added: Vec<(usize, usize)> = items[..INITIAL].iter().map(|it| (founder, *it)).collect();
    let (mut events, mut disputes, mut survivals) = (Vec::new(), Vec::new(), Vec::new());
    for (event, is_merge) in draw_plan(random, 5, 3).into_iter().enumerate() {
        if is_merge {
            let (at, from) = draw_merge(random, known.seen)?;
            let mut disputed = Vec::new();
            for (keeper, remover) in [(at, from), (from, at)] {
                let differ = |it: &usize| known.has(keeper, *it) && known.has_removed(remover, *it);
                for item in (0..ITEMS.len()).filter(differ) {
                    disputes.push(Dispute { event, item: ITEMS[item], keeper, remover });
                    disputed.push(item);
                }
            }
            known.seen[at] |= known.seen[from];
            known.removed[at] |= known.removed[from];
            survivals.extend(disputed.into_iter().map(|item| known.has(at, item)));
            events.push(Event::Merge { at, from });
            continue;
        }
        let (at, item) = (random.index(REPLICAS), items[random.pick(&[0, 0, 0, 1, 1, 2, 3])]);
        let (tag, may_add) = (1 << (INITIAL + event), !added.contains(&(at, item)));
        known.seen[at] |= tag;
        if known.has(at, item) && (!may_add || random.percent(50)) {
            known.removed[at] |= known.tags[item] & known.seen[at];
            events.push(Event::Remove { at, item: ITEMS[item] });
        } else if may_add {
            known.tags[item] |= tag;
            added.push((at, item));
            events.push(Event::Add { at, item: ITEMS[item] });
        } else {
            return None;
        }
    }
    let initial = items[..INITIAL].iter().map(|item| ITEMS[*item]).collect();
    let has_both = survivals.contains(&true) && survivals.contains(&false);
    has_both.then_some(Instance { initial, founder, events, disputes })
}

/// Plays so many events, and returns the items at each replica.
fn sets(run: &mut HeadlessRun, events: usize) -> Result<Vec<Vec<String>>, Error> {
    play_on(run, before_ms(events));
    (0..REPLICAS).map(|at| values(run, at, "item").into_iter().map(as_text).collect()).collect()
}

fn braced(items: &[String]) -> String {
    format!("{{{}}}", with_commas(items))
}
