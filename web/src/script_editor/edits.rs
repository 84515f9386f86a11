//! Writes into the text what the author does in the picture and with the buttons.

use super::editor::{Editor, Msg, Notice};
use super::picture_actions::{line_of_input, needs_time};
use crate::actions::user_actions::UserAction;
use crate::base::words;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Input, script};
use faultline_script::{RemarkKind, with_title};
use faultline_session::Session;
use gloo::timers::callback::Timeout;
use yew::Context;

/// A node that has not moved for this long gets a line with its place.
const PLACING_MS: u32 = 300;

/// Where each node was put.
pub(super) fn places(session: &Session) -> Vec<Option<[u16; 2]>> {
    (0..)
        .map(NodeId)
        .take(session.timeline().nodes())
        .map(|node| session.timeline().node_place(node))
        .collect()
}

impl Editor {
    /// Writes the line that shows the picture at the cursor in a view.
    pub(super) fn write_view(&mut self, view: &str) {
        let Some(edit) = script::view_line(self.draft.text(), self.line, view) else { return };
        self.with_field(|field| match edit.is_replacement {
            true => field.set_line(edit.line, &edit.text),
            false => field.add_below(edit.line, &edit.text),
        });
        self.announce(edit.text);
    }

    /// Adds the lines of an action where the picture is, or says why that is impossible.
    pub(super) fn add_actions(&mut self, ctx: &Context<Self>, inputs: &[Input]) {
        let Some(now) = self.moment_to_edit(ctx) else { return };
        let (lab, text) = (&ctx.props().lab, self.draft.text());
        let is_timed = self.moments.is_timed(now) || inputs.iter().any(needs_time);
        let line = |input| lab.read(|session| line_of_input(session, text, input, is_timed));
        let lines: Option<Vec<String>> = inputs.iter().map(line).collect();
        match lines.map(|lines| lines.join("\n")) {
            None => self.notice = Some(Notice::Refusal(words::plain("page-script-cannot-say"))),
            Some(lines) if is_timed => {
                // An action comes before the events of its own time, which the author has seen.
                let time = self.short_time(ctx, Time(now.0 + 1));
                self.acted_at = Some(time);
                self.add_at(time, &lines, "");
            }
            Some(lines) => {
                let end = self.moments.end_of_action(self.line).max(self.line);
                self.with_field(|field| field.insert(end, &lines, ""));
                self.announce(lines);
            }
        }
    }

    /// Adds a caption at the moment that is shown, with a text that the author types over.
    pub(super) fn add_caption(&mut self, ctx: &Context<Self>) {
        self.settle(ctx);
        let Some(now) = self.moment_to_edit(ctx) else { return };
        let has_line = self.replay.lines().iter().any(|line| line.at == now);
        let time = if has_line { now } else { self.short_time(ctx, now) };
        let text = words::plain("page-script-new-caption");
        self.add_at(time, &["> ", &text].concat(), &text);
    }

    fn add_at(&mut self, time: Time, new: &str, selected: &str) {
        if let Some(edit) = script::lines_at(self.draft.text(), self.replay.lines(), time, new) {
            self.stays_at = selected.is_empty().then_some(time);
            self.with_field(|field| field.insert(edit.line, &edit.text, selected));
            self.announce(edit.text);
        }
    }

    /// A time with few digits that has the same picture, and passes no line.
    fn short_time(&self, ctx: &Context<Self>, earliest: Time) -> Time {
        let short = ctx.props().lab.read(|session| session.timeline().short_time(earliest));
        let mut times = self.replay.lines().iter().map(|line| line.at);
        times.find(|at| (earliest..short).contains(at)).unwrap_or(short)
    }

    /// The moment that is shown. If an error keeps the run from the cursor, it says so instead.
    fn moment_to_edit(&mut self, ctx: &Context<Self>) -> Option<Time> {
        let error = self.replay.remarks().iter().find(|remark| remark.kind == RemarkKind::Error);
        let error = error.filter(|error| error.line <= self.line || self.moments.span.is_none());
        let Some(error) = error else {
            return Some(ctx.props().lab.read(|session| session.timeline().moment()).time);
        };
        let refusal = words::say("page-script-fix-first", &[("line", error.line.into())]);
        self.notice = Some(Notice::Refusal(refusal));
        None
    }

    fn announce(&mut self, lines: String) {
        let added = words::say("page-script-added", &[("text", lines.into())]);
        self.notice = Some(Notice::Spoken(added));
    }

    pub(super) fn rename(&mut self, ctx: &Context<Self>, node: NodeId, name: &str) {
        self.renaming = None;
        match script::name_node(self.draft.text(), node, name.trim()) {
            Ok(text) => self.rewrite(ctx, &text),
            Err(reason) => self.renaming = Some((node, reason)),
        }
    }

    /// Writes the title that the author has typed in *Share*.
    pub(super) fn set_title(&mut self, ctx: &Context<Self>, title: &str) {
        self.rewrite(ctx, &with_title(self.draft.text(), title));
        ctx.props().send.emit(UserAction::Redraw);
    }

    /// The nodes that are not where the text has put them, with their places.
    fn moved_nodes(&self, ctx: &Context<Self>) -> Vec<(NodeId, Option<[u16; 2]>)> {
        let shown = (0..).map(NodeId).zip(ctx.props().lab.read(places));
        let moved =
            shown.zip(&self.replay.places).filter(|((_, place), written)| place != *written);
        moved.map(|(moved, _)| moved).collect()
    }

    /// Waits until the nodes that are being moved have come to rest.
    pub(super) fn watch_places(&mut self, ctx: &Context<Self>) {
        if !self.moved_nodes(ctx).is_empty() {
            let settle = ctx.link().callback(|()| Msg::Settle);
            self.placing = Some(Timeout::new(PLACING_MS, move || settle.emit(())));
        }
    }

    /// Writes the places of the nodes that were moved. Returns whether there are any.
    pub(super) fn write_places(&mut self, ctx: &Context<Self>) -> bool {
        let moved = self.moved_nodes(ctx);
        if self.placing.take().is_none() || moved.is_empty() {
            return false;
        }
        self.replay.places = ctx.props().lab.read(places);
        let write = |text: String, (node, place)| script::place_node(&text, node, place);
        match moved.into_iter().try_fold(self.draft.text().to_string(), write) {
            Ok(text) => self.rewrite(ctx, &text),
            Err(reason) => self.notice = Some(Notice::Refusal(reason)),
        }
        true
    }

    /// Takes another version of the text, and stays at the moment that is shown.
    fn rewrite(&mut self, ctx: &Context<Self>, text: &str) {
        let mut line = self.line;
        self.with_field(|field| line = field.rewrite(text));
        (self.line, self.typed_line) = (line, None);
        self.stays_at = Some(ctx.props().lab.read(|session| session.timeline().moment()).time);
        self.draft.change(text.into());
        self.read(ctx);
    }
}
