//! The share dialog of a swarm.

use super::SwarmPage;
use crate::base::lab::link;
use crate::base::words;
use crate::browser::page_url;
use crate::dialog::Modal;
use crate::dialog::share::{CopyField, file_buttons, iframe_html, length_warning};
use yew::prelude::*;

impl SwarmPage {
    pub(super) fn view_share(&self) -> Html {
        let send = &self.common.send;
        let fragment = link::encode(&self.swarm.scenario_here());
        let url = page_url::share_url(&fragment, "");
        let iframe_html =
            iframe_html(&page_url::share_url(&fragment, page_url::EMBED), self.swarm.title());
        html! {
            <Modal title={words::plain("page-share-title")} send={send.clone()}>
                <CopyField label={words::plain("page-share-link")} text={url} rows=3 />
                { length_warning(&fragment) }
                <CopyField label={words::plain("page-share-frame")} text={iframe_html} rows=3 />
                { file_buttons(send) }
                <p class="secondary-text">{ words::plain("page-share-drop") }</p>
            </Modal>
        }
    }
}
