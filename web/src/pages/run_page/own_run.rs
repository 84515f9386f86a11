//! When the page shows the playground, and how it is loaded.

use super::{Msg, RunPage, screen::Screen};
use crate::actions::allowed::Offer;
use crate::concepts;
use crate::pages::left_runs;
use crate::playground::{self, Extent, PlaygroundChunk};
use faultline_kernel::NodeId;
use faultline_wasm::view_options::ViewOptions;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// What the page knows about the playground.
#[derive(Default)]
pub(super) struct OwnRun {
    /// How much of the playground the run needs, whether or not that is loaded yet.
    pub(super) extent: Option<Extent>,
    /// Whether the run is the example of a concept, which the reader is invited to try.
    is_example: bool,
    /// The number of the last run for which it was requested.
    requested_for: u32,
    /// The same for which it could not be loaded. That run has the details instead.
    pub(super) failed_for: u32,
}

impl RunPage {
    /// Decides how much of the playground is shown, and loads it or brings it up to date.
    pub(super) fn update_playground(&mut self, ctx: &Context<Self>) {
        let run = self.lab.number();
        let extent =
            playground::extent(&self.lab, &ctx.props().view_options, self.screen.is_place());
        let extent = extent.filter(|_| match self.screen {
            Screen::First | Screen::Script(_) => false,
            Screen::Tour(_) if self.lab.is_what_if() || self.lab.shows_changed_run() => true,
            // Its callouts would cover what the reader is about to act on.
            Screen::Tour(_) => self
                .lab
                .read(|session| session.story().task())
                .is_some_and(|task| task.has_missed()),
            _ => true,
        });
        self.own_run.extent = extent.filter(|_| self.own_run.failed_for != run);
        self.own_run.is_example = self.screen.place().is_some_and(concepts::has_run)
            && playground::offered(&self.lab, &ctx.props().view_options).is_some();
        if let Some((chunk, _)) = self.playground() {
            (chunk.follow)(&self.lab, self.view_version.epoch);
            if let Some(answer) = (chunk.take_answer)(&self.lab) {
                self.say(answer);
            }
        } else if (extent.is_some() || self.own_run.is_example) && self.own_run.requested_for != run
        {
            self.own_run.requested_for = run;
            let (lab, link) = (self.lab.clone(), ctx.link().clone());
            spawn_local(async move {
                let is_loaded = playground::load(&lab).await;
                link.send_message(if is_loaded { Msg::PartLoaded } else { Msg::NoPlayground(run) });
            });
        }
    }

    /// The playground, if it is shown.
    pub(super) fn playground(&self) -> Option<(&'static PlaygroundChunk, Extent)> {
        playground::loaded(&self.lab).zip(self.own_run.extent)
    }

    /// What has come of the reader's changes to a story or a tour.
    pub(super) fn view_outcome(&self) -> Option<Html> {
        let report = self.view_change(false);
        let Some((chunk, _)) = self.playground() else { return report };
        let outcome = (chunk.outcome)(&self.lab, &self.common.send);
        Some(html! { <>{ report }{ outcome }</> })
    }

    /// The protocol's buttons, if the whole playground is shown, or the tools of a script.
    pub(super) fn view_actions(&self) -> Option<Html> {
        if let Some(editor) = self.script_editor() {
            return Some((editor.tools)(&self.lab, self.tool, &self.common.send));
        }
        let (chunk, extent) = self.playground()?;
        (extent == Extent::Whole).then(|| (chunk.buttons)(&self.lab, &self.common.send))
    }

    /// What the protocol adds to the menu of a node, in the playground and in an example.
    pub(super) fn node_offers(&self) -> Option<Callback<NodeId, Vec<Offer>>> {
        let (chunk, lab) = (playground::loaded(&self.lab)?, self.lab.clone());
        let is_free = self.own_run.is_example && !lab.read(|session| session.story().sets_task());
        let offers = move |node| (chunk.node_offers)(&lab, node);
        (is_free || self.own_run.extent == Some(Extent::Whole)).then(|| offers.into())
    }

    pub(super) fn view_playground(&self, options: &ViewOptions) -> Html {
        let Some((chunk, extent)) = self.playground() else { return Html::default() };
        let (lab, send) = (&self.lab, &self.common.send);
        // A story shows the explanation with its caption.
        if extent == Extent::Sentences && lab.has_story() {
            return Html::default();
        }
        let subject = || left_runs::subject(lab.read(|session| session.timeline().protocol()));
        let carried_from = self.carried_as.is_some().then(subject);
        let report = self.view_change(false).unwrap_or_default();
        (chunk.view)(&playground::Props { lab, report, extent, options, carried_from, send })
    }
}
