//! Small random histories, of which many are valid and many are almost valid.

use super::super::{DataType, MicroOp, Outcome, Transaction};

const KEYS: usize = 3;

/// SplitMix64.
pub(super) struct Rng(pub(super) u64);

impl Rng {
    pub(super) fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((mixed ^ (mixed >> 31)) % bound as u64) as usize
    }

    pub(super) fn chance(&mut self, percent: usize) -> bool {
        self.below(100) < percent
    }
}

/// Each key's writes, in the order in which they took effect.
type State = [Vec<u64>; KEYS];

/// A database that runs up to five transactions, and makes mistakes of a few kinds.
pub(super) fn history(seed: u64, data_type: DataType) -> Vec<Transaction> {
    let mut rng = Rng(seed);
    let [stale, fractured, corrupt] = [70, 40, 12].map(|most| most * rng.below(2));
    let (key_count, ops_max) = [(KEYS, 3), (KEYS, 3), (2, 2), (2, 1), (1, 3)][rng.below(5)];
    let mut states = vec![State::default()];
    let mut history = Vec::new();
    for index in 0..3 + rng.below(3) {
        let outcome = match rng.below(12) {
            0 => Outcome::Aborted,
            1 => Outcome::Unknown,
            _ => Outcome::Committed,
        };
        let mut snapshot = if rng.chance(stale) { rng.below(states.len()) } else { index };
        let (mut own, mut ops) = (State::default(), Vec::new());
        for op in 0..1 + rng.below(ops_max) {
            let key = rng.below(key_count);
            if rng.chance(45) {
                let value = (10 * index + op) as u64;
                own[key].push(value);
                ops.push(MicroOp::Write { key: key as u64, value });
                continue;
            }
            if rng.chance(fractured) {
                snapshot = rng.below(states.len());
            }
            let values = [&states[snapshot][key][..], &own[key]].concat();
            ops.push(MicroOp::Read { key: key as u64, values });
        }
        let mut next = states[index].clone();
        let takes_effect = match outcome {
            Outcome::Committed => true,
            Outcome::Aborted => rng.chance(4 * corrupt),
            Outcome::Unknown => rng.chance(50),
        };
        for (list, own) in next.iter_mut().zip(own).filter(|_| takes_effect) {
            let place = if rng.chance(2 * corrupt) { 0 } else { list.len() };
            list.splice(place..place, own);
        }
        states.push(next);
        history.push(Transaction { process: 0, start: 0, end: 0, outcome, ops });
    }
    corrupt_reads(&mut history, &states, corrupt, &mut rng);
    schedule(&mut history, &mut rng);
    if data_type == DataType::Register {
        for op in history.iter_mut().flat_map(|transaction| &mut transaction.ops) {
            if let MicroOp::Read { values, .. } = op {
                *values = values.last().copied().into_iter().collect();
            }
        }
    } else if rng.chance(50) {
        history.push(final_read(&states[states.len() - 1]));
    }
    history
}

/// Lets some reads see the future, a part of a transaction, or a value again or from nowhere.
fn corrupt_reads(history: &mut [Transaction], states: &[State], percent: usize, rng: &mut Rng) {
    for op in history.iter_mut().flat_map(|transaction| &mut transaction.ops) {
        let MicroOp::Read { key, values } = op else { continue };
        if !rng.chance(3 * percent) {
            continue;
        }
        match rng.below(12) {
            0 => values.push(99),
            1 => values.extend(values.first().copied()),
            2 | 3 => values.truncate(values.len().saturating_sub(1)),
            _ => values.clone_from(&states[rng.below(states.len())][*key as usize]),
        }
    }
}

/// Gives the transactions to a few processes, in their order or in a random one. Some are slow.
fn schedule(history: &mut [Transaction], rng: &mut Rng) {
    if rng.chance(50) {
        (1..history.len()).for_each(|index| history.swap(index, rng.below(index + 1)));
    }
    let mut free_from = vec![0; 2 + rng.below(5)];
    for transaction in history {
        let process = rng.below(free_from.len());
        transaction.process = process as u64;
        transaction.start = free_from[process] + rng.below(3) as u64;
        transaction.end = transaction.start + [1, 1, 2, 4, 15, 15][rng.below(6)];
        free_from[process] = transaction.end;
    }
}

fn final_read(state: &State) -> Transaction {
    let read = |(key, values): (u64, &Vec<u64>)| MicroOp::Read { key, values: values.clone() };
    let ops = (0..).zip(state).map(read).collect();
    Transaction { process: 9, start: 100, end: 101, outcome: Outcome::Committed, ops }
}

/// Three transactions that write registers without reading them, and three that read their values
/// and may write another register, so that little is known of the order of the values.
pub(super) fn blind_writes(seed: u64) -> Vec<Transaction> {
    let mut rng = Rng(seed);
    let (mut written, mut history) = (State::default(), Vec::new());
    for index in 0..6 {
        let (mut ops, first_key) = (Vec::new(), rng.below(KEYS));
        for op in 0..2 + rng.below(2) {
            let key = (first_key + op) % KEYS;
            if index < 3 || written[key].is_empty() || op == 2 {
                written[key].push(index);
                ops.push(MicroOp::Write { key: key as u64, value: index });
            } else {
                let recent = written[key].len().min(2);
                let value = written[key][written[key].len() - 1 - rng.below(recent)];
                ops.push(MicroOp::Read { key: key as u64, values: vec![value] });
            }
        }
        let outcome = if rng.chance(15) { Outcome::Unknown } else { Outcome::Committed };
        history.push(Transaction { process: 0, start: 0, end: 0, outcome, ops });
    }
    schedule(&mut history, &mut rng);
    history
}

/// A history of lists around a planted cycle, because some kinds are too rare to arise by chance.
pub(super) fn ring(seed: u64) -> Vec<Transaction> {
    let mut rng = Rng(seed);
    let slow = |process| Transaction {
        process,
        start: 0,
        end: 3,
        outcome: Outcome::Committed,
        ops: Vec::new(),
    };
    let mut history: Vec<Transaction> = (0..3 + rng.below(4) as u64).map(slow).collect();
    for from in 0..history.len() {
        let (to, key) = ((from + 1) % history.len(), from as u64);
        let read = |values: &[u64]| MicroOp::Read { key, values: values.to_vec() };
        let append = |value| MicroOp::Write { key, value };
        let (first, second) = match rng.below(5) {
            0 => (vec![append(1)], vec![append(2), read(&[1, 2])]),
            1 => (vec![append(1)], vec![read(&[1])]),
            2 if history[from].start == 0 && history[to].end == 3 => {
                (history[from].end, history[to].start) = (1, 2);
                if rng.chance(50) {
                    history[to].process = history[from].process;
                }
                continue;
            }
            _ => (vec![read(&[])], vec![append(1)]),
        };
        history[from].ops.extend(first);
        history[to].ops.extend(second);
    }
    history
}
