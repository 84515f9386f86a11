//! The variants of the type that a derive is on. A struct is its own only variant.

use crate::arguments::mentions;
use proc_macro2::{Ident, TokenStream};
use quote::{ToTokens, format_ident, quote};
use syn::ext::IdentExt;
use syn::{Attribute, Data, DeriveInput, Error, Fields, LitStr, Member, Result};

/// A variant of an enum, or a struct.
pub(crate) struct Variant<'a> {
    pub(crate) name: &'a Ident,
    /// `Self::Name`, or `Self`.
    pub(crate) path: TokenStream,
    pub(crate) fields: &'a Fields,
    pub(crate) attributes: &'a [Attribute],
}

impl<'a> Variant<'a> {
    /// All of them: at least one, and so few that a `u8` counts them.
    pub(crate) fn all(input: &'a DeriveInput) -> Result<Vec<Self>> {
        match &input.data {
            Data::Struct(data) => Ok(vec![Self {
                name: &input.ident,
                path: quote!(Self),
                fields: &data.fields,
                attributes: &input.attrs,
            }]),
            Data::Enum(data) if (1..=256).contains(&data.variants.len()) => {
                let of = |syn::Variant { ident, fields, attrs, .. }: &'a syn::Variant| Self {
                    name: ident,
                    path: quote!(Self::#ident),
                    fields,
                    attributes: attrs,
                };
                Ok(data.variants.iter().map(of).collect())
            }
            Data::Enum(_) | Data::Union(_) => {
                Err(Error::new(input.ident.span(), "expected a struct, or 1 to 256 variants"))
            }
        }
    }

    /// The pattern that matches it and binds nothing.
    pub(crate) fn pattern(&self) -> TokenStream {
        self.pattern_for(&TokenStream::new()).0
    }

    /// The pattern that binds the fields which `code` mentions, those of a tuple as `_0`, `_1`;
    /// and their types.
    pub(crate) fn pattern_for(&self, code: &TokenStream) -> (TokenStream, TokenStream) {
        let (mut bindings, mut types) = (TokenStream::new(), TokenStream::new());
        for (member, field) in self.fields.members().zip(self.fields) {
            let (name, binding) = match &member {
                Member::Named(name) => (name.clone(), quote!(#name,)),
                Member::Unnamed(place) => {
                    let name = format_ident!("_{}", place.index);
                    (name.clone(), quote!(#place: #name,))
                }
            };
            if mentions(code, &name) {
                bindings.extend(binding);
                field.ty.to_tokens(&mut types);
            }
        }
        let path = &self.path;
        (quote!(#path { #bindings .. }), types)
    }

    /// The id that is written, or else the name in kebab case.
    pub(crate) fn id(&self, written: Option<LitStr>) -> Result<LitStr> {
        let id = written.unwrap_or_else(|| LitStr::new(&kebab_case(self.name), self.name.span()));
        let text = id.value();
        let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
        match !text.is_empty() && text.chars().all(is_allowed) {
            true => Ok(id),
            false => Err(Error::new(id.span(), "an id has small letters, digits and `-`")),
        }
    }
}

/// `#[inline]` if no variant has fields: then `kind` is a cast, which a swarm needs in its loops.
pub(crate) fn inline_if_plain(variants: &[Variant<'_>]) -> Option<TokenStream> {
    variants.iter().all(|variant| variant.fields.is_empty()).then(|| quote!(#[inline]))
}

/// Refuses the second of two equal ids. `what` is a plural such as `timers`.
pub(crate) fn check_unique<'a>(
    ids: impl IntoIterator<Item = &'a LitStr>,
    what: &str,
) -> Result<()> {
    let mut seen = std::collections::BTreeSet::new();
    match ids.into_iter().find(|id| !seen.insert(id.value())) {
        Some(id) => Err(Error::new(id.span(), format!("two {what} are called `{}`", id.value()))),
        None => Ok(()),
    }
}

/// `AskTail` and `ask_tail` give `ask-tail`.
pub(crate) fn kebab_case(name: &Ident) -> String {
    let mut text = String::new();
    for letter in name.unraw().to_string().chars() {
        if letter.is_ascii_uppercase() && !text.is_empty() {
            text.push('-');
        }
        text.push(if letter == '_' { '-' } else { letter.to_ascii_lowercase() });
    }
    text
}

/// The body of a method that hands its argument to a function or closure of the protocol.
pub(crate) fn forward(
    function: &TokenStream,
    signature: &TokenStream,
    argument: &TokenStream,
) -> TokenStream {
    quote! {{
        let __function: #signature = #function;
        __function(#argument)
    }}
}
