//! Whether a read returns a value that is at least as new as every write that was acknowledged
//! before the read began.
//!
//! Writes are ordered by when they first took effect at any server. While all servers apply the
//! same log this is the order of that log, and it still exists when their logs have diverged.

use faultline_kernel::{CowVec, NodeId};

/// What a command does when a server applies it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Effect {
    /// It neither reads nor changes a variable.
    Nothing,
    /// It finds this value in a variable.
    Read(char, Option<u32>),
    /// It leaves this value in a variable.
    Wrote(char, u32),
    /// The same, although it repeats a command: the rule against that is broken on purpose.
    WroteAgain(char, u32),
    /// It repeats the last command of its session, and its client gets the earlier answer.
    Repeated,
}

/// The writes of a run. `C` tells the commands of different requests apart as far as possible.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct FreshReads<C: Clone> {
    /// In the order in which they first took effect, each with the server at which it did.
    writes: CowVec<(Write<C>, NodeId), 16>,
    /// The highest index at which one of them took effect.
    highest_index: u64,
    /// For each variable from a to z, the number of its newest acknowledged write; 0 if none.
    acknowledged: [u32; 26],
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Write<C> {
    index: u64,
    command: C,
    key: char,
    value: u32,
}

/// The number of a write: 1 for the first that took effect, and 0 for none.
pub(crate) type WriteNumber = u32;

/// An answer to a client that matters to the checker.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Answer {
    /// It acknowledges this write.
    Confirms(WriteNumber),
    /// It returns an older value than that of this write.
    Misses(WriteNumber),
}

/// A server applies a command.
#[derive(Clone, Copy)]
pub(crate) struct Application<C> {
    pub(crate) server: NodeId,
    pub(crate) index: u64,
    pub(crate) command: C,
    pub(crate) effect: Effect,
    /// Whether servers have ever applied different commands at one index.
    pub(crate) logs_differ: bool,
}

impl<C: Clone> Default for FreshReads<C> {
    fn default() -> Self {
        Self { writes: CowVec::default(), highest_index: 0, acknowledged: [0; 26] }
    }
}

impl<C: Copy + PartialEq> FreshReads<C> {
    /// The write that took effect last.
    pub(crate) fn last_write(&self) -> WriteNumber {
        WriteNumber::try_from(self.writes.len()).unwrap_or(WriteNumber::MAX)
    }

    /// The oldest write whose value a read of this variable may return if it begins now.
    pub(crate) fn oldest_allowed(&self, key: char) -> WriteNumber {
        self.acknowledged[letter(key)]
    }

    /// Records a command for which no client waits at its server. This mostly costs nothing,
    /// because another server has applied the same log before.
    pub(crate) fn apply(&mut self, application: Application<C>) {
        let is_known = application.index <= self.highest_index && !application.logs_differ;
        if !is_known || matches!(application.effect, Effect::WroteAgain(..)) {
            self.apply_for_client(application, 0);
        }
    }

    /// Records a command, and returns the write that an answer to its client acknowledges. The
    /// client asked after the write `after`, so an equal write up to there was another request.
    pub(crate) fn apply_for_client(
        &mut self,
        Application { server, index, command, effect, logs_differ }: Application<C>,
        after: WriteNumber,
    ) -> Option<WriteNumber> {
        let (key, value) = match effect {
            Effect::Wrote(key, value) | Effect::WroteAgain(key, value) => (key, value),
            Effect::Repeated => return self.newest(0, &|write| write.command == command),
            Effect::Nothing | Effect::Read(..) => return None,
        };
        let write = Write { index, command, key, value };
        let may_have_moved = logs_differ || matches!(effect, Effect::WroteAgain(..));
        let mut known = None;
        if index <= self.highest_index {
            known = self.newest(after, &|other| *other == write);
        }
        if known.is_none() && may_have_moved {
            known = self.newest(after, &|other| Write { index, ..*other } == write);
        }
        if known.is_none() {
            self.writes.push((write, server));
            self.highest_index = self.highest_index.max(index);
        }
        Some(known.unwrap_or(self.last_write()))
    }

    /// An answer leaves its server. If it misses a write, this returns the index and the server at
    /// which that write first took effect.
    pub(crate) fn give(&mut self, answer: Answer) -> Option<(u64, NodeId)> {
        let (Answer::Confirms(number) | Answer::Misses(number)) = answer;
        let (write, server) = self.get(number)?;
        let newest = &mut self.acknowledged[letter(write.key)];
        *newest = number.max(*newest);
        matches!(answer, Answer::Misses(_)).then_some((write.index, server))
    }

    /// Whether the write `oldest`, or a newer one, left this value in the variable.
    pub(crate) fn is_fresh(&self, oldest: WriteNumber, key: char, value: Option<u32>) -> bool {
        let Some(first) = oldest.checked_sub(1) else { return true };
        let mut allowed = self.writes.iter_from(first as usize);
        allowed.any(|(write, _)| write.key == key && Some(write.value) == value)
    }

    fn get(&self, number: WriteNumber) -> Option<(Write<C>, NodeId)> {
        self.writes.get(number.checked_sub(1)? as usize).copied()
    }

    fn newest(&self, after: WriteNumber, is_it: &dyn Fn(&Write<C>) -> bool) -> Option<WriteNumber> {
        (after + 1..=self.last_write())
            .rfind(|number| self.get(*number).is_some_and(|it| is_it(&it.0)))
    }
}

fn letter(key: char) -> usize {
    key as usize - 'a' as usize
}
