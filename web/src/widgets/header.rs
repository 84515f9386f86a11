//! The header of the page: title, scenarios, find, share, theme and help.

use crate::actions::user_actions::{Dialog, UserAction};
use crate::base::words::{self, TextArgument};
use crate::browser::theme::Theme;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::shared_widgets::playground_button;
use yew::prelude::*;

/// What the header is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The titles of the protocol and of the scenario.
    pub(crate) titles: [String; 2],
    /// The link and the title of the concept from which the reader came.
    #[prop_or_default]
    pub(crate) concept: Option<[String; 2]>,
    /// Whether a sentence below it says what Faultline is.
    #[prop_or_default]
    pub(crate) introduces: bool,
    /// The protocol whose playground is offered.
    #[prop_or_default]
    pub(crate) playground: Option<&'static str>,
    pub(crate) theme: Theme,
    pub(crate) send: Callback<UserAction>,
}

/// The header.
#[component]
pub(crate) fn Header(props: &Props) -> Html {
    let (protocol, title) = (&props.titles[0], words::translated(&props.titles[1]));
    let onclick = |action: UserAction| props.send.reform(move |_: MouseEvent| action.clone());
    let show = |dialog: Dialog| onclick(UserAction::ShowDialog(Some(dialog)));
    let large = words::plain("page-full-screen");
    let playground = |class, word| playground_button(&props.send, props.playground, class, word);
    let bar = html! {
        <header class="header-bar">
            <span class="brand">
                { logo() }
                <span class="brand-name">{ words::plain("page-brand") }</span>
            </span>
            <nav class="breadcrumb" aria-label={words::plain("page-map")}>
                <a href="#map">{ words::plain("page-map") }</a>
                <>{ for props.concept.iter().map(view_concept) }</>
            </nav>
            <h1><span class="protocol-name">{ protocol }</span><b>{ title }</b></h1>
            <a class="button code-link" href="#p=code">{ words::plain("page-own-code") }</a>
            { playground("playground-button", "page-playground") }
            <button type="button" class="library-button" onclick={show(Dialog::Library)}>
                { words::plain("page-library") }
            </button>
            { find_button(&props.send) }
            <button type="button" class="primary-button" onclick={show(Dialog::Share)}>
                { words::plain("page-share") }
            </button>
            <button type="button" class="square-button full-screen" title={large.clone()}
                aria-label={large} onclick={onclick(UserAction::FullScreen)}>
                { icon(Icon::FullScreen) }
            </button>
            { theme_button(props.theme, &props.send) }
            { help_button(&props.send) }
        </header>
    };
    let introduction = || introduction(playground("explain-button", "page-playground-go"));
    html! { <>{ bar }{ props.introduces.then(introduction).unwrap_or_default() }</> }
}

fn introduction(playground: Html) -> Html {
    let systems = words::say("page-systems", &[("count", faultline_lab::protocol_count().into())]);
    html! {
        <aside class="introduction">
            { words::plain("page-introduction") + " " }<a href="#map">{ systems }</a>
            { " " }{ playground }
        </aside>
    }
}

fn view_concept([fragment, title]: &[String; 2]) -> Html {
    html! { <a class="concept-link" href={["#", fragment].concat()}>{ title }</a> }
}

/// The button that opens the command palette.
pub(crate) fn find_button(send: &Callback<UserAction>) -> Html {
    let open = |_: MouseEvent| UserAction::ShowDialog(Some(Dialog::CommandPalette));
    html! {
        <button type="button" class="palette-button" onclick={send.reform(open)}>
            { icon(Icon::Find) }{ words::plain("page-find") }
            <kbd aria-hidden="true">{ "Ctrl K" }</kbd>
        </button>
    }
}

/// The button that opens the help.
pub(crate) fn help_button(send: &Callback<UserAction>) -> Html {
    let name = words::plain("page-help");
    html! {
        <button type="button" class="square-button help" title={name.clone()} aria-label={name}
            onclick={send.reform(|_: MouseEvent| UserAction::ShowDialog(Some(Dialog::Help)))}>
            { icon(Icon::Help) }
        </button>
    }
}

/// The button that switches to the next theme.
pub(crate) fn theme_button(theme: Theme, send: &Callback<UserAction>) -> Html {
    let name = words::plain(&["page-theme-", theme.name()].concat());
    let name = words::say("page-theme", &[("theme", TextArgument::from(name))]);
    html! {
        <button type="button" class="square-button theme" title={name.clone()} aria-label={name}
            onclick={send.reform(|_: MouseEvent| UserAction::NextTheme)}>
            { icon(Icon::Theme) }
        </button>
    }
}

/// The mark of Faultline.
pub(crate) fn logo() -> Html {
    html! {
        <svg class="logo" width="24" height="24" viewBox="0 0 22 22" aria-hidden="true">
            <circle cx="6" cy="6" r="4" />
            <circle class="filled-node" cx="16" cy="16" r="4" />
            <path d="M2 17L8 12L11 14L20 4" />
        </svg>
    }
}
