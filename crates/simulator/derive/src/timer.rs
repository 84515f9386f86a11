//! `#[derive(TimerName)]`.

use crate::arguments::Arguments;
use crate::variants::{Variant, check_unique, forward, inline_if_plain};
use proc_macro2::TokenStream;
use quote::quote;
use syn::{Data, DeriveInput, Error, Result};

pub(crate) fn expand(input: &DeriveInput) -> Result<TokenStream> {
    let variants = Variant::all(input)?;
    let mut on_type = Arguments::of_all(&input.attrs, "timer", &input.ident)?;
    let functions = (on_type.function("key")?, on_type.function("from_key")?);
    let mut rows = Vec::new();
    for variant in &variants {
        let mut own = Arguments::of_all(variant.attributes, "timer", variant.name)?;
        let arguments = if matches!(input.data, Data::Struct(_)) { &mut on_type } else { &mut own };
        rows.push((variant.id(arguments.text("id")?)?, arguments.word("shown")?.is_some()));
        arguments.finish()?;
    }
    on_type.finish()?;
    check_unique(rows.iter().map(|(id, _)| id), "timers")?;
    let keys = match functions {
        (Some(key), Some(from_key)) => {
            let key = forward(&key, &quote!(fn(Self) -> u32), &quote!(self));
            let from_key = forward(&from_key, &quote!(fn(u32) -> Self), &quote!(__key));
            quote!(fn key(self) -> u32 #key fn from_key(__key: u32) -> Self #from_key)
        }
        (None, None) => keys(&variants)?,
        _ => return Err(on_type.error("`key` and `from_key` are given together")),
    };
    let kinds = rows
        .iter()
        .map(|(id, shown)| quote!(::faultline_kernel::TimerKind { id: #id, shown: #shown }));
    let (patterns, numbers) = (variants.iter().map(Variant::pattern), 0..=u8::MAX);
    let (name, inline, about) = (&input.ident, inline_if_plain(&variants), about(&variants));
    Ok(quote! {
        #[automatically_derived]
        impl ::faultline_kernel::TimerName for #name {
            const KINDS: &'static [::faultline_kernel::TimerKind] = &[#(#kinds),*];
            #inline
            fn kind(self) -> u8 {
                match self { #(#patterns => #numbers,)* }
            }
            #keys
            #about
        }
    })
}

/// The methods `key` and `from_key`. The variants without a field have the first keys; those with
/// one share the rest by turns.
fn keys(variants: &[Variant<'_>]) -> Result<TokenStream> {
    if let Some(variant) = variants.iter().find(|variant| variant.fields.len() > 1) {
        let message = "a timer with several fields needs `#[timer(key, from_key)]` on its type";
        return Err(Error::new(variant.name.span(), message));
    }
    let (plain, numbered): (Vec<_>, Vec<_>) = variants.iter().partition(|it| it.fields.is_empty());
    let count = |variants: &[_]| u32::try_from(variants.len()).expect("there are at most 256");
    let (first, step) = (count(&plain), count(&numbered));
    let convert = quote!(::faultline_kernel::derive_support::TimerField);
    let (mut to_key, mut from_key) = (Vec::new(), Vec::new());
    for (Variant { path, .. }, key) in plain.into_iter().zip(0_u32..) {
        to_key.push(quote!(#path {} => #key));
        from_key.push((quote!(#key), quote!(#path {})));
    }
    for (Variant { path, fields, .. }, turn) in numbered.into_iter().zip(0_u32..) {
        let (field, offset) = (fields.members().next(), first + turn);
        to_key.push(quote!(#path { #field: __it } => #offset + #convert::number(__it) * #step));
        from_key.push((
            quote!(_ if (__key - #first) % #step == #turn),
            quote!(#path { #field: #convert::from_number((__key - #first) / #step) }),
        ));
    }
    let last = from_key.pop().map(|(_, timer)| timer);
    let from_key = from_key.iter().map(|(pattern, timer)| quote!(#pattern => #timer));
    let key = (step > 0).then(|| quote!(fn key(self) -> u32 { match self { #(#to_key,)* } }));
    Ok(quote! {
        #key
        fn from_key(__key: u32) -> Self {
            match __key { #(#from_key,)* _ => #last }
        }
    })
}

/// The method `about`: the field of a variant that has one, if that is a node.
fn about(variants: &[Variant<'_>]) -> Option<TokenStream> {
    variants.iter().find(|variant| variant.fields.len() == 1)?;
    let arms = variants.iter().map(|variant @ Variant { path, fields, .. }| {
        let (pattern, field) = (variant.pattern(), fields.members().next());
        match fields.len() {
            1 => quote!(#path { #field: __it } => {
                ::faultline_kernel::derive_support::TimerField::node(__it)
            }),
            _ => quote!(#pattern => ::core::option::Option::None),
        }
    });
    Some(quote! {
        fn about(self) -> ::core::option::Option<::faultline_kernel::NodeId> {
            match self { #(#arms,)* }
        }
    })
}
