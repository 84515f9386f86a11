//! The tabs *Events*, *Setup* and *Guarantees*, with the panel of the open one.

use crate::actions::user_actions::{Tab, UserAction};
use crate::base::words;
use crate::chrome::{Chrome, Sheet};
use crate::widgets::icons::{Icon, icon};
use yew::prelude::*;

/// What the tabs are given.
pub(crate) struct TabsView<'a> {
    pub(crate) chrome: Chrome,
    pub(crate) sheet: Sheet,
    pub(crate) open: Option<Tab>,
    /// The content of the open tab; `None` while it is being loaded.
    pub(crate) content: Option<Html>,
    /// Whether a guarantee is violated at this moment.
    pub(crate) has_violation: bool,
    /// Another visit gets another panel, which is scrolled to its top.
    pub(crate) visit: u32,
    pub(crate) send: &'a Callback<UserAction>,
}

impl TabsView<'_> {
    pub(crate) fn view(self) -> Html {
        let Self { chrome, open, visit, .. } = self;
        if chrome.tabs.is_empty() && !chrome.can_unfold {
            return Html::default();
        }
        let mut buttons = Vec::new();
        for tab in Tab::ALL.into_iter().filter(|tab| chrome.tabs.has(*tab)) {
            buttons.push(self.view_button(tab));
        }
        let switch = self.view_switch();
        let panel = open.map(|tab| {
            html! {
                <section class="tab-panel" key={visit * 4 + tab as u32} tabindex="0"
                    aria-label={words::plain(tab.word())}
                    aria-busy={self.content.is_none().to_string()}>
                    { self.content }
                </section>
            }
        });
        html! {
            <aside class="tabs" aria-label={words::plain("page-tabs")}>
                <div class="tab-bar"><>{ buttons }</>{ switch }</div>
                <>{ for panel }</>
            </aside>
        }
    }

    fn view_button(&self, tab: Tab) -> Html {
        let is_open = self.open == Some(tab);
        let next = (!(is_open && self.chrome.tabs.can_close)).then_some(tab);
        let is_marked = tab == Tab::Guarantees && self.has_violation;
        html! {
            <button type="button" class={classes!("tab", is_marked.then_some("is-marked"))}
                aria-expanded={is_open.to_string()}
                onclick={self.send.reform(move |_: MouseEvent| UserAction::ShowTab(next))}>
                { words::plain(tab.word()) }
                if is_marked {
                    <i role="img" aria-label={words::plain("page-broken")}>{ "!" }</i>
                }
                if self.chrome.tabs.can_close {
                    { icon(Icon::Close) }
                }
            </button>
        }
    }

    /// The button that brings a story's tools, or on a phone pulls the open tab up.
    fn view_switch(&self) -> Html {
        let Sheet { is_unfolded, is_pulled_up, .. } = self.sheet;
        let size = if is_pulled_up { "page-pull-down" } else { "page-pull-up" };
        let button = |class: Classes, word, sign, is_on: bool, action: UserAction| {
            html! {
                <button type="button" {class} aria-expanded={is_on.to_string()}
                    onclick={self.send.reform(move |_: MouseEvent| action.clone())}>
                    { icon(sign) }<span>{ words::plain(word) }</span>
                </button>
            }
        };
        html! { <>
            if self.chrome.can_unfold {
                { button(classes!("unfold", self.chrome.is_calm.then_some("is-calm")),
                    "page-tools", Icon::Tools, is_unfolded, UserAction::Unfold(!is_unfolded)) }
            }
            if self.open.is_some() {
                { button(classes!("pull-up"), size, Icon::Chevron, is_pulled_up,
                    UserAction::PullUp(!is_pulled_up)) }
            }
        </> }
    }
}
