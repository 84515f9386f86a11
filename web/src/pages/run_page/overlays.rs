//! The sentence bar under the diagram, and what is shown on top of the page.

use super::{Msg, RunPage, screen::Screen};
use crate::actions::user_actions::{Dialog, UserAction};
use crate::base::words;
use crate::browser::page_url;
use crate::dialog::dialogs;
use crate::dialog::run_overlays::OverlayProps;
use crate::opening::banners::{loading_banner, not_loaded_banner, opening_banner};
use crate::pages::page::Page;
use crate::widgets::shared_widgets::banner;
use faultline_session::describe;
use yew::prelude::*;

/// What the user sees while a part of the program is not loaded yet.
#[derive(Default)]
pub(crate) enum ChunkStatus {
    /// Nothing.
    #[default]
    Hidden,
    /// That they are being loaded.
    Slow,
    /// That they could not be loaded, and a button that tries this again.
    Failed(UserAction),
}

impl RunPage {
    /// The latest event.
    pub(super) fn view_sentence(&self, send: &Callback<UserAction>) -> Html {
        let sentence = self.lab.read_displayed(describe::status_line);
        // What a user or a client does has no cause.
        let event = sentence.as_ref().filter(|row| row.cause.is_some()).map(|row| row.event);
        let text = sentence.map(|row| row.text).unwrap_or_default();
        let onclick = send.reform(move |_: MouseEvent| UserAction::Explain(event));
        html! {
            <section class="sentence-bar" aria-label={words::plain("page-sentence")}>
                <p class="sentence">{ text }</p>
                <button type="button" class="explain-button" hidden={event.is_none()} {onclick}>
                    { words::plain("page-why") }
                </button>
            </section>
        }
    }

    /// The banner and the open dialog.
    pub(super) fn view_overlays(&self, ctx: &Context<Self>, editable: bool) -> Html {
        let send = &self.common.send;
        // Its menus and *Find* offer other pages, and nothing that changes the run.
        let is_first = self.screen == Screen::First;
        let page = OverlayProps {
            lab: &self.lab,
            view_version: self.view_version,
            shows_run: self.shows_run() && !is_first,
            tour: self.tour().map(|(_, place)| place.protocol),
            tour_targets: &|| self.tour().map(|(tour, place)| (tour.share)(place)),
            is_lab: !self.screen.is_place() && !is_first,
            is_first,
            is_comparing: self.screen.comparison().is_some(),
            editable,
            shortcuts: self.shortcuts,
            send,
        };
        // Nothing is open before they are loaded.
        let overlays = dialogs::loaded();
        let dialog = self.common.dialog.get().and_then(|dialog| match dialog {
            // The tab *Ask* shares its question.
            Dialog::Share if self.screen.is_ask() => None,
            _ => overlays.map(|it| (it.dialog)(dialog, &page)),
        });
        html! {
            <>
                { banner(send, self.common.banner.as_deref()) }
                { opening_banner(&self.common.opening, send) }
                { self.view_overlay_status(ctx) }
                <div class="dialog-place">{ dialog.unwrap_or_default() }</div>
            </>
        }
    }

    fn view_overlay_status(&self, ctx: &Context<Self>) -> Html {
        match &self.overlay_status {
            ChunkStatus::Hidden => Html::default(),
            ChunkStatus::Slow => loading_banner(words::plain("page-loading-part")),
            ChunkStatus::Failed(action) => {
                let action = action.clone();
                let try_again = self.common.send.reform(move |_| action.clone());
                let close = ctx.link().callback(|_| Msg::OverlayStatus(ChunkStatus::Hidden));
                let fragment = self.fragment().unwrap_or_else(page_url::fragment);
                let reload = Callback::from(move |_| page_url::reload_with(&fragment));
                not_loaded_banner(words::plain("page-part"), try_again, reload, close)
            }
        }
    }
}
