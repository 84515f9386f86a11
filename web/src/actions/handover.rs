//! What is opened together with the next scenario, whichever of the two pages shows it.

use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::{Dialog, Tab, UserAction};
use std::cell::Cell;
use yew::Callback;

thread_local! {
    static NEXT: Cell<(Option<Dialog>, Option<Tab>)> = const { Cell::new((None, None)) };
}

/// Keeps the dialog and the panel that the user has opened while the scenario was loading. A draft
/// opens in the editor.
pub(crate) fn keep(dialog: Option<Dialog>, tab: Option<Tab>, request: &ScenarioRequest) {
    // The sides were chosen for other nodes, and the search was about another run.
    let dialog = dialog.filter(|dialog| !matches!(dialog, Dialog::Partition | Dialog::Search));
    NEXT.set((dialog, request.opens_editor.then_some(Tab::Story).or(tab)));
}

/// Opens them.
pub(crate) fn carry_out(send: &Callback<UserAction>) {
    let (dialog, tab) = NEXT.take();
    if tab.is_some() {
        send.emit(UserAction::OpenTab(tab));
    }
    if dialog.is_some() {
        send.emit(UserAction::ShowDialog(dialog));
    }
}
