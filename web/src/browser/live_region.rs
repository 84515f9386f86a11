//! The live region for screen readers: it announces what happened, at most once a second.

use gloo::timers::callback::Timeout;
use yew::prelude::*;

/// The shortest time between two announcements, in milliseconds.
const COOLDOWN_MS: u32 = 1_000;

/// A text for screen readers.
#[derive(Clone, PartialEq, Default)]
pub(crate) struct Announcement {
    /// The number of its event or slice. The same announcement is not repeated.
    pub(crate) number: u64,
    pub(crate) text: String,
}

/// What the live region is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) announcement: Option<Announcement>,
}

/// The live region.
pub(crate) struct LiveRegion {
    announced: String,
    /// The text for the next announcement.
    next: Option<String>,
    cooldown: Option<Timeout>,
    /// The announcement that it was given last.
    last: Option<Announcement>,
}

/// The shortest time between two announcements is over.
pub(crate) struct CooldownOver;

impl Component for LiveRegion {
    type Message = CooldownOver;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self { announced: String::new(), next: None, cooldown: None, last: None }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        let Some(announcement) = &ctx.props().announcement else { return false };
        if self.last.as_ref() == Some(announcement) {
            return false;
        }
        self.last = Some(announcement.clone());
        self.next = Some(announcement.text.clone());
        self.cooldown.is_none() && self.announce(ctx)
    }

    fn update(&mut self, ctx: &Context<Self>, _: CooldownOver) -> bool {
        self.cooldown = None;
        self.announce(ctx)
    }

    fn view(&self, _: &Context<Self>) -> Html {
        html! {
            <p class="visually-hidden" role="status" aria-live="polite">{ &self.announced }</p>
        }
    }
}

impl LiveRegion {
    fn announce(&mut self, ctx: &Context<Self>) -> bool {
        let Some(next) = self.next.take() else { return false };
        self.announced = next;
        let link = ctx.link().clone();
        self.cooldown = Some(Timeout::new(COOLDOWN_MS, move || link.send_message(CooldownOver)));
        true
    }
}
