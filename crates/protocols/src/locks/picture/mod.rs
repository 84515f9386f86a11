//! The picture: lanes with the leases, and the number in the store.

mod leases;
mod restarts;
mod rulers;
mod store_lane;

use super::config::{LOCK_SERVICE, STORE};
use super::{Config, Disk, Locks, Node, TaskPhase, WorkerTask};
use faultline_kernel::illustration::{
    Card, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, NodeSpec, ShortText, Span, Time, Value};

/// What the lanes are about.
#[derive(Clone, Copy, PartialEq, Eq)]
enum View {
    All,
    /// The lock service with its disk, without the store.
    Requests,
    /// How long leases last, without the store and without tokens.
    Leases,
    /// The leases, and the tokens at the store.
    Tokens,
    /// A lease as a ruler on the lanes of both sides, each by its own clock.
    Clocks,
    /// A plain lock: neither leases nor tokens.
    Writes,
    /// The holders and the store, but not who waits.
    Holders,
}

impl View {
    fn of(focus: &str) -> Self {
        match focus {
            "requests" => Self::Requests,
            "leases" => Self::Leases,
            "tokens" => Self::Tokens,
            "clocks" => Self::Clocks,
            "writes" => Self::Writes,
            "holders" => Self::Holders,
            _ => Self::All,
        }
    }

    fn has_tokens(self) -> bool {
        !matches!(self, Self::Leases | Self::Writes)
    }

    /// Whether the store's lane shows its highest token instead of its number.
    fn has_fence(self, config: &Config) -> bool {
        let checks = !config.compare_and_set && !config.sabotage.ignore_tokens;
        checks && !config.sabotage.read_without_token && self.is_of_holders()
    }

    /// Whether it leaves out who waits.
    fn is_of_holders(self) -> bool {
        matches!(self, Self::Tokens | Self::Holders | Self::Clocks)
    }
}

pub(super) fn illustrate(moment: &Illustrated<'_, Locks>) -> Illustration {
    let mut picture = Illustration::default();
    picture.has_quiet_clients = true;
    let view = View::of(moment.focus);
    for ((member, node, disk), clock) in moment.nodes().zip(moment.clocks) {
        let mut card = card(moment.config, view, member, node, disk);
        let is_timed = member.id == LOCK_SERVICE && matches!(view, View::Requests | View::Leases);
        if is_timed && !moment.config.compare_and_set {
            card.rows.push(lease_row(moment.config, node, *clock));
        }
        picture.cards.push(card);
    }
    picture.hue_field = Some("token");
    picture.figure = Some(Figure::Lanes(leases::lanes(moment, view)));
    picture.stage_needed = match (moment.config.workers, moment.config.compare_and_set) {
        (..=2, true) => Some([740, 440]),
        (..=2, false) => Some([780, 460]),
        _ => None,
    };
    picture.figure_place = FigurePlace::Alone;
    picture
}

/// A token has the same colour everywhere.
fn tint(token: Value) -> Tint {
    if let Value::Number(token @ 1..) = token { Tint::Hue(token) } else { Tint::Plain }
}

/// Without a lock there are no tokens to give a worker its colour.
fn own_tint(worker: NodeId) -> Tint {
    Tint::Hue(worker.0.saturating_sub(STORE.0).into())
}

/// How much of a lease is over by the clock of this node.
fn lease_row(config: &Config, node: Option<&Node>, clock: Time) -> Row {
    let service = if let Some(Node::LockService(it)) = node { Some(it) } else { None };
    let until = service.filter(|it| it.record.holder.is_some()).map(|it| it.until);
    let used = until.map(|until| Span((clock.0 + config.lease.0).saturating_sub(until.0)));
    let words = used.map(|it| Phrase::new("used").with("used", it.0 / 1000));
    let content = words.map_or(Content::Nothing, |it| Content::plain(it.with("all", config.lease)));
    let part = used.map_or(0, |it| it.0.min(config.lease.0));
    Row::memory("timer", content).with_bar(part, config.lease.0)
}

fn token(token: u64) -> Content {
    if token == 0 { Content::Nothing } else { Content::Words(Phrase::of(token), Tint::Hue(token)) }
}

fn card(config: &Config, view: View, member: &NodeSpec, node: Option<&Node>, disk: &Disk) -> Card {
    let named = |sign, id| Card::new(sign, Some(Phrase::new(id)));
    let mut card = match member.id {
        LOCK_SERVICE => {
            let record =
                if let Some(Node::LockService(it)) = node { &it.record } else { &disk.lock };
            let mut card = named(Sign::new("KeyRound"), "service");
            card.status = Some(match record.holder {
                _ if config.compare_and_set => Phrase::new("unused"),
                Some(_) => Phrase::new("lent"),
                None => Phrase::new("free"),
            });
            let holder =
                record.holder.map_or(Content::Nothing, |it| Content::plain(Phrase::of(it)));
            card.rows =
                [Row::disk("holder", holder), Row::disk("last-token", token(record.token))].into();
            card.rows
                .retain(|_| !config.compare_and_set && matches!(view, View::All | View::Requests));
            card
        }
        STORE => {
            let record = if let Some(Node::Store(record)) = node { record } else { &disk.store };
            let mut card = named(Sign::new("Database"), "store");
            card.status = Some(match record.additions.saturating_sub(record.value) {
                0 if config.sabotage.ignore_tokens => Phrase::new("checks-nothing"),
                0 => Phrase::new("keeps"),
                _ => Phrase::new("should-be")
                    .with("value", record.value)
                    .with("right", record.additions),
            });
            card.tint = (record.additions > record.value).then_some(Tint::Warning);
            card.is_filled = card.tint.is_some();
            card.rows.push(Row::disk("number", Content::plain(Phrase::of(record.value))));
            card.rows.push(Row::disk("highest-token", token(record.highest_token)));
            card.rows.truncate(if config.compare_and_set || view != View::All { 1 } else { 2 });
            card
        }
        _ => worker_card(member, task(node)),
    };
    if member.id > STORE && card.is_filled && matches!(view, View::Requests | View::Leases) {
        card.status = Some(Phrase::new("holds-lock"));
    }
    card.tint.get_or_insert(Tint::Plain);
    card
}

fn task(node: Option<&Node>) -> Option<&WorkerTask> {
    if let Some(Node::Worker(task)) = node { task.as_ref() } else { None }
}

fn worker_card(member: &NodeSpec, task: Option<&WorkerTask>) -> Card {
    let letter = char::from_u32(u32::from('A') + member.rank).unwrap_or('?');
    let name = Phrase::new("worker").with("letter", ShortText::format(format_args!("{letter}")));
    let mut card = Card::new(Sign::new("Laptop"), Some(name));
    card.status = task.map(|task| match task.phase {
        TaskPhase::Asking(_) | TaskPhase::WaitsForLock => Phrase::new("wants-lock"),
        TaskPhase::Reading => Phrase::new("reads"),
        TaskPhase::Working(value) => Phrase::new("works").with("value", value),
        TaskPhase::Checked(old) | TaskPhase::Writing(old) => {
            Phrase::new("writes").with("value", old.saturating_add(1))
        }
    });
    let own = task.map_or(0, WorkerTask::token);
    card.is_filled = own > 0;
    card.tint = Some(tint(own.into()));
    card
}
