//! The picture: lanes with the leases, and the number in the store.

mod leases;

use super::config::{LOCK_SERVICE, STORE};
use super::{Config, Disk, Locks, Node, TaskPhase, WorkerTask};
use faultline_kernel::illustration::{
    Card, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeSpec, ShortText, Value};

pub(super) fn illustrate(moment: &Illustrated<'_, Locks>) -> Illustration {
    let mut picture = Illustration::default();
    picture.has_quiet_clients = true;
    picture
        .cards
        .extend(moment.nodes().map(|(it, node, disk)| card(moment.config, it, node, disk)));
    picture.hue_field = Some("token");
    picture.figure = Some(Figure::Lanes(leases::lanes(moment, leases::View::of(moment.focus))));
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

fn token(token: u64) -> Content {
    if token == 0 { Content::Nothing } else { Content::Words(Phrase::of(token), Tint::Hue(token)) }
}

fn card(config: &Config, member: &NodeSpec, node: Option<&Node>, disk: &Disk) -> Card {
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
            card.rows.retain(|_| !config.compare_and_set);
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
            card.rows.truncate(if config.compare_and_set { 1 } else { 2 });
            card
        }
        _ => worker_card(member, task(node)),
    };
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
