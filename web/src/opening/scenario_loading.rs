//! Opening a scenario. Its protocol, the reader of files and the page of swarms are chunks of the
//! program, which may have to be loaded first. Meanwhile the current run goes on.

use crate::actions::user_actions::UserAction;
use crate::base::lab::{Scenario, link, load_protocol, missing_protocol, protocol_title};
use crate::base::words;
use crate::browser::page_url;
use crate::concepts::{self, ConceptsPage, Fetched};
use crate::opening::scenario_files::scenario_files;
use crate::pages::open_from_address::unknown_fragment_text;
use crate::pages::swarm;
use crate::widgets::shared_widgets::close_button;
use gloo::timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// Loading is shown if it takes longer than this, in milliseconds.
pub(crate) const SLOW_MS: u32 = 200;

thread_local! {
    /// The number of the latest request: it wins, also if an earlier one takes longer.
    static LATEST: Cell<u32> = const { Cell::new(0) };
}

/// A scenario that is asked for.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct ScenarioRequest {
    source: Source,
    /// Whether opening it adds an entry to the browser's history.
    pub(crate) adds_to_history: bool,
    /// Whether it is the run of a draft, which is written on.
    pub(crate) opens_editor: bool,
}

#[derive(Clone, PartialEq, Debug)]
enum Source {
    /// A link as it came: the lab cleans it.
    Link(String),
    /// The content of a file.
    File(Rc<[u8]>),
    /// The map or the page of a concept, with the run that it shows.
    ConceptsPage(ConceptsPage),
}

/// How loading a scenario ended.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum LoadOutcome {
    /// What it needs is there. It was read, or the text says why it is invalid.
    Scenario(Box<Result<Scenario, String>>),
    /// A chunk could not be loaded: the browser is offline, or the site has another version now.
    Unavailable,
    /// Another scenario was asked for meanwhile.
    Superseded,
}

/// What the user sees of a scenario that is not open yet.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) enum OpeningStatus {
    /// Nothing.
    #[default]
    Hidden,
    /// That this protocol is being loaded.
    Slow(String),
    /// That it could not be loaded.
    Failed(ScenarioRequest),
}

impl ScenarioRequest {
    /// A scenario of the library.
    pub(crate) fn library(protocol: &str, scene: &str) -> Self {
        Self::link(link::library_link(protocol, scene))
    }

    /// The scenario of a link.
    pub(crate) fn link(fragment: String) -> Self {
        let place = link::clean(&fragment).ok().and_then(|it| ConceptsPage::in_fragment(&it));
        let source = place.map_or(Source::Link(fragment), Source::ConceptsPage);
        Self { source, adds_to_history: true, opens_editor: false }
    }

    /// The scenario that the address names now.
    pub(crate) fn address() -> Self {
        Self { adds_to_history: false, ..Self::link(page_url::link()) }
    }

    /// The scenario of a link from the embedding page, which cannot lead to a concept.
    pub(crate) fn link_of_host(link: String) -> Self {
        Self { source: Source::Link(link), adds_to_history: false, opens_editor: false }
    }

    /// The scenario in a file.
    pub(crate) fn file(content: impl Into<Vec<u8>>) -> Self {
        Self {
            source: Source::File(content.into().into()),
            adds_to_history: true,
            opens_editor: false,
        }
    }

    /// Loads what the scenario needs, and reads it. `when_slow` is called if that takes a while.
    pub(crate) async fn load(&self, when_slow: impl FnOnce() + 'static) -> LoadOutcome {
        let number = LATEST.get().wrapping_add(1);
        LATEST.set(number);
        let is_latest = move || LATEST.get() == number;
        let timer = Timeout::new(SLOW_MS, move || {
            if is_latest() {
                when_slow();
            }
        });
        let loaded = self.load_and_read().await;
        drop(timer);
        if is_latest() { loaded } else { LoadOutcome::Superseded }
    }

    async fn load_and_read(&self) -> LoadOutcome {
        let Source::ConceptsPage(place) = &self.source else {
            return self.source.load_and_read().await;
        };
        match concepts::fetch(place.clone()).await {
            Fetched::Place(link) => Source::Link(link).load_and_read().await,
            Fetched::Unknown(reason) => LoadOutcome::Scenario(Box::new(Err(reason))),
            Fetched::Unavailable => LoadOutcome::Unavailable,
        }
    }

    /// Loads the scenario and tells the page how that went. A page that has been replaced meanwhile
    /// does not hear it.
    pub(crate) fn open(self, send: Callback<UserAction>) {
        spawn_local(async move {
            let (slow, title) = (send.clone(), self.protocol_title());
            let show_title = move || slow.emit(UserAction::ShowOpening(OpeningStatus::Slow(title)));
            match self.load(show_title).await {
                LoadOutcome::Scenario(scenario) => send.emit(UserAction::Open(self, scenario)),
                LoadOutcome::Unavailable => {
                    send.emit(UserAction::ShowOpening(OpeningStatus::Failed(self)));
                }
                LoadOutcome::Superseded => {}
            }
        });
    }

    /// Reads the scenario, for which its protocol has to be loaded.
    pub(crate) fn read(&self) -> Result<Scenario, String> {
        self.source.read()
    }

    /// The place that shows the scenario, if it is not the lab.
    pub(crate) fn place(&self) -> Option<&ConceptsPage> {
        match &self.source {
            Source::ConceptsPage(place) => Some(place),
            Source::Link(_) | Source::File(_) => None,
        }
    }

    /// A warning about a part of the link that could not be understood.
    pub(crate) fn unknown_part(&self) -> Option<String> {
        match &self.source {
            Source::Link(fragment) => unknown_fragment_text(fragment),
            Source::File(bytes) => unknown_fragment_text(&(scenario_files::loaded()?.link)(bytes)?),
            Source::ConceptsPage(_) => None,
        }
    }

    /// The fragment of a link to the scenario.
    pub(crate) fn fragment(&self) -> String {
        match &self.source {
            Source::Link(text) => text.trim_start_matches('#').to_owned(),
            Source::File(bytes) => match (self.read(), str::from_utf8(bytes)) {
                (Ok(scenario), _) => link::encode(&scenario),
                // What reads it is not loaded. Only JSON fits into a link as it is.
                (_, Ok(json)) if json.starts_with('{') => link::encode_json(json),
                _ => page_url::fragment(),
            },
            Source::ConceptsPage(place) => place.fragment(),
        }
    }

    /// Whether it comes from a file.
    pub(crate) fn is_file(&self) -> bool {
        matches!(self.source, Source::File(_))
    }

    /// The title of the protocol that has to be loaded.
    pub(crate) fn protocol_title(&self) -> String {
        self.source.missing_protocol().map_or_else(|| words::plain("page-scenario"), protocol_title)
    }
}

impl Source {
    async fn load_and_read(&self) -> LoadOutcome {
        if matches!(self, Self::File(_)) && !scenario_files::load().await {
            return LoadOutcome::Unavailable;
        }
        if let Some(protocol) = self.missing_protocol()
            && !load_protocol(protocol).await
        {
            return LoadOutcome::Unavailable;
        }
        let scenario = self.read();
        if scenario.as_ref().is_ok_and(Scenario::is_swarm) && !swarm::load().await {
            return LoadOutcome::Unavailable;
        }
        LoadOutcome::Scenario(Box::new(scenario))
    }

    fn read(&self) -> Result<Scenario, String> {
        match self {
            Self::Link(fragment) => link::decode(fragment),
            Self::File(bytes) => match scenario_files::loaded() {
                Some(files) => (files.scenario)(bytes),
                None => return Err(words::plain("page-file-unreadable")),
            },
            // Its scenario is known only after its text is fetched.
            Self::ConceptsPage(_) => link::decode(""),
        }
        .map_err(|error| error.to_string())
    }

    fn missing_protocol(&self) -> Option<&'static str> {
        match self {
            Self::Link(fragment) => missing_protocol(fragment),
            Self::File(bytes) => (scenario_files::loaded()?.missing_protocol)(bytes),
            Self::ConceptsPage(_) => None,
        }
    }
}

/// That a protocol is being loaded.
pub(crate) fn loading_text(protocol: &str) -> String {
    words::say("page-loading", &[("protocol", protocol.into())])
}

impl OpeningStatus {
    /// The message that something is being loaded, or cannot be.
    pub(crate) fn view(&self, send: &Callback<UserAction>) -> Html {
        match self {
            Self::Hidden => Html::default(),
            Self::Slow(title) => loading_banner(loading_text(title)),
            Self::Failed(request) => {
                let again = request.clone();
                let try_again = send.reform(move |_| UserAction::Request(again.clone()));
                let close = send.reform(|_| UserAction::ShowOpening(Self::Hidden));
                not_loaded_banner(request.protocol_title(), request.fragment(), try_again, close)
            }
        }
    }
}

/// The message that something is being loaded.
pub(crate) fn loading_banner(text: String) -> Html {
    html! { <div class="banner" role="status"><p>{ text }</p></div> }
}

/// The message that something could not be loaded. It may help to reload the page, which then opens
/// the scenario of this fragment.
pub(crate) fn not_loaded_banner(
    title: String,
    fragment: String,
    try_again: Callback<MouseEvent>,
    close: Callback<MouseEvent>,
) -> Html {
    let button = |word: &str, onclick: Callback<MouseEvent>| {
        html! {
            <button type="button" class="secondary-button" {onclick}>{ words::plain(word) }</button>
        }
    };
    let reload = Callback::from(move |_| page_url::reload_with(&fragment));
    html! {
        <div class="banner" role="alert">
            <p>{ words::say("page-not-loaded", &[("protocol", title.into())]) }</p>
            { button("page-try-again", try_again) }
            { button("page-reload", reload) }
            { close_button(close) }
        </div>
    }
}
