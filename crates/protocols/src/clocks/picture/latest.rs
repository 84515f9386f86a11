//! Lanes with the post that counts at each server, and the posts that lose against it.

use super::super::protocol_info::note;
use super::super::{Clocks, Post, post_order};
use crate::shared::declare::lane_bars::switch;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Illustrated, Lanes, PastNote, Phrase, Tint};
use faultline_kernel::{Span, Time, Value};

fn counts(post: &Post) -> Phrase {
    Phrase::new("counts").with("text", post.text)
}

/// What counts at all servers, if they agree.
pub(super) fn headline(moment: &Illustrated<'_, Clocks>) -> Option<(Phrase, Tint)> {
    let posts = &moment.nodes().next()?.2.posts;
    let last =
        posts.last().filter(|last| moment.nodes().all(|it| it.2.posts.last() == Some(*last)))?;
    let words = |id| Phrase::new(id).with("text", last.text);
    Some(match post_order::misplaced(posts).find(|it| it.1 == *last) {
        Some((later, _)) => (words("counts-instead").with("later", later.text), Tint::Warning),
        None => (words("counts-at-all"), Tint::Plain),
    })
}

/// The lanes have an event for each of the notes, and posts are sorted by the wall clocks.
pub(super) fn add(lanes: &mut Lanes, moment: &Illustrated<'_, Clocks>, notes: &[PastNote]) {
    let mut counting: Vec<Option<Post>> = moment.members.iter().map(|_| None).collect();
    let wall = |post: &Post| -> Span { post.timestamps.wall.since(Time::ZERO) };
    let key = |post: &Post| moment.config.order.key(post);
    for (event, &(time, node, told)) in lanes.events.iter_mut().zip(notes) {
        if told.kind != note::STAMPS {
            continue;
        }
        let own = lanes.arrows.iter_mut().find(|it| (it.node, it.time) == (node, time));
        let carried = || moment.past.carried(node, time).into_iter().find(|it| it.0 == "wall");
        let stamp = if own.is_some() { Some(told.args[0]) } else { carried().map(|it| it.1) };
        let mut posts = moment.storages[node.index()].disk.posts.iter();
        let Some(post) = posts.find(|it| Some(Value::Span(wall(it))) == stamp) else { continue };
        let winner = counting[node.index()].filter(|it| key(it) >= key(post));
        let tint = Tint::node(post.id.node);
        if winner.is_none() {
            counting[node.index()] = Some(*post);
            switch(&mut lanes.bars, node, time, Some(Cell::new(counts(post), tint, true)));
        }
        event.is_refusal = winner.is_some_and(|it| it != *post);
        event.tint = if event.is_refusal { Tint::Warning } else { tint };
        event.stamp.clear();
        if let Some(arrow) = own {
            arrow.is_stressed = true;
            event.stamp.push(Cell::new(
                Phrase::new("carries-time").with("stamp", stamp),
                tint,
                true,
            ));
        } else if event.is_refusal && node.index() + 1 == lanes.nodes.len() {
            event.words = Some(Phrase::new("loses").with("text", post.text));
        }
    }
    lanes.events.retain(|it| it.is_refusal || !it.stamp.is_empty());
}
