//! `#[derive(ProtocolMessage)]`.

use crate::arguments::Arguments;
use crate::fields::{self, Shown};
use crate::rows::{self, Attributes, Row};
use crate::variants::{Variant, forward, kebab_case};
use proc_macro2::{Ident, TokenStream};
use quote::quote;
use syn::{DeriveInput, LitChar, Result};

const SHAPES: [&str; 4] = ["Square", "Diamond", "Round", "Triangle"];
const EXCHANGE_ROLES: [&str; 3] = ["Request", "Reply", "Refusal"];

#[derive(Clone)]
struct MessageRow {
    shape: Ident,
    letter: LitChar,
    exchange_role: Ident,
    routine: bool,
    fields: Option<Vec<Shown>>,
}

pub(crate) fn expand(input: &DeriveInput) -> Result<TokenStream> {
    let variants = Variant::all(input)?;
    let mut attributes = Attributes::of(input, "message")?;
    let view = attributes.function("view")?;
    let size = attributes.function("size")?.map(|size| {
        let body = forward(&size, &quote!(fn(&Self) -> u32), &quote!(self));
        quote!(fn size(&self) -> u32 #body)
    });
    let rows = attributes.rows(&variants, |arguments| read(arguments, view.is_some()))?;
    let view = match view {
        Some(view) => {
            forward(&view, &quote!(fn(&Self) -> ::faultline_kernel::MessageView), &quote!(self))
        }
        None => {
            let shown = fields::resolve(&rows, |row| row.fields.as_ref())?;
            let arms = fields::arms(&rows, &shown, |_, shown| list(shown));
            quote!({ match self { #arms } })
        }
    };
    let kinds = rows::table(&rows).into_iter().map(|Row { id, own, .. }| {
        let MessageRow { shape, letter, exchange_role, routine, .. } = own;
        quote!(::faultline_kernel::MessageKind {
            id: #id,
            shape: ::faultline_kernel::MessageShape::#shape,
            letter: #letter,
            exchange_role: ::faultline_kernel::ExchangeRole::#exchange_role,
            routine: #routine,
        })
    });
    let (name, kind) = (&input.ident, rows::kind(&variants, &rows));
    Ok(quote! {
        #[automatically_derived]
        #[allow(unused_variables)]
        impl ::faultline_kernel::ProtocolMessage for #name {
            const KINDS: &'static [::faultline_kernel::MessageKind] = &[#(#kinds),*];
            #kind
            #size
            fn view(&self) -> ::faultline_kernel::MessageView #view
        }
    })
}

fn read(arguments: &mut Arguments, has_view: bool) -> Result<MessageRow> {
    let (shape, exchange_role) = (arguments.one_of(&SHAPES)?, arguments.one_of(&EXCHANGE_ROLES)?);
    let letter = arguments.unnamed().map(syn::parse2).transpose()?;
    let routine = arguments.word("routine")?.is_some();
    let fields = Shown::list(arguments.list("fields")?)?;
    arguments.finish()?;
    if has_view && fields.is_some() {
        return Err(arguments.error("`fields` has no effect: the type has a `view`"));
    }
    let (Some(shape), Some(letter), Some(exchange_role)) = (shape, letter, exchange_role) else {
        return Err(arguments.error(
            "a message needs a shape, a letter and its part in an exchange: \
             `#[message(Diamond, 'V', Request)]`",
        ));
    };
    Ok(MessageRow { shape, letter, exchange_role, routine, fields })
}

/// The expression that gives the `MessageView`.
fn list(shown: &[Shown]) -> TokenStream {
    let view = quote!(::faultline_kernel::MessageView);
    let pair = |label, value| {
        let label = kebab_case(label);
        quote!((#label, #value))
    };
    let first: Vec<TokenStream> = shown
        .iter()
        .map_while(|item| match item {
            Shown::One(label, value) => Some(pair(label, value)),
            Shown::Many(_) => None,
        })
        .collect();
    let start =
        if first.is_empty() { quote!(#view::new()) } else { quote!(#view::from([#(#first),*])) };
    let rest = shown[first.len()..].iter().map(|item| match item {
        Shown::One(label, value) => {
            let pair = pair(label, value);
            quote!(__fields.push(#pair);)
        }
        Shown::Many(pairs) => quote!(__fields.extend(#pairs);),
    });
    match shown {
        _ if first.len() == shown.len() => start,
        [Shown::Many(pairs)] => quote!(::core::iter::FromIterator::from_iter(#pairs)),
        _ => quote!({ let mut __fields = #start; #(#rest)* __fields }),
    }
}
