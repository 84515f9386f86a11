//! Derives for the knobs, messages, timers, requests and answers of a protocol.
//!
//! `faultline-kernel` re-exports them and documents their attributes. The code that they generate
//! is `no_std` and names no other crate.

#![forbid(unsafe_code)]

mod answer;
mod arguments;
mod choice;
mod fields;
mod knob;
mod knob_set;
mod message;
mod request;
mod rows;
#[cfg(test)]
mod tests;
mod timer;
mod variants;

use proc_macro::TokenStream;
use syn::{DeriveInput, Error, Result};

/// The expansion of one derive.
type Expand = fn(&DeriveInput) -> Result<proc_macro2::TokenStream>;

/// It reads the attributes `knob`, `knobs` and `computed`.
#[proc_macro_derive(KnobSet, attributes(knob, knobs, computed))]
pub fn knob_set(input: TokenStream) -> TokenStream {
    run(knob_set::expand, input)
}

/// It reads the attribute `choice`.
#[proc_macro_derive(Choice, attributes(choice))]
pub fn choice(input: TokenStream) -> TokenStream {
    run(choice::expand, input)
}

/// It reads the attribute `message`.
#[proc_macro_derive(ProtocolMessage, attributes(message))]
pub fn message(input: TokenStream) -> TokenStream {
    run(message::expand, input)
}

/// It reads the attribute `timer`.
#[proc_macro_derive(TimerName, attributes(timer))]
pub fn timer(input: TokenStream) -> TokenStream {
    run(timer::expand, input)
}

/// It reads the attribute `request`.
#[proc_macro_derive(ProtocolRequest, attributes(request))]
pub fn request(input: TokenStream) -> TokenStream {
    run(request::expand, input)
}

/// It reads the attribute `answer`.
#[proc_macro_derive(ProtocolAnswer, attributes(answer))]
pub fn answer(input: TokenStream) -> TokenStream {
    run(answer::expand, input)
}

fn run(expand: Expand, input: TokenStream) -> TokenStream {
    expand_tokens(expand, input.into()).unwrap_or_else(Error::into_compile_error).into()
}

fn expand_tokens(
    expand: Expand,
    input: proc_macro2::TokenStream,
) -> Result<proc_macro2::TokenStream> {
    let input: DeriveInput = syn::parse2(input)?;
    if !input.generics.params.is_empty() {
        return Err(Error::new_spanned(&input.generics, "this derive takes no generic type"));
    }
    expand(&input)
}
