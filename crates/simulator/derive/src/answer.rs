//! `#[derive(ProtocolAnswer)]`.

use crate::arguments::Arguments;
use crate::rows::{self, Attributes, Row};
use crate::variants::{Variant, forward};
use proc_macro2::TokenStream;
use quote::quote;
use syn::{Data, DeriveInput, Error, Result};

#[derive(Clone)]
struct AnswerRow {
    done: bool,
    redirect: Option<TokenStream>,
    outcome: Option<TokenStream>,
}

pub(crate) fn expand(input: &DeriveInput) -> Result<TokenStream> {
    if !matches!(input.data, Data::Enum(_)) {
        return Err(Error::new(input.ident.span(), "the answers of a protocol are an enum"));
    }
    let variants = Variant::all(input)?;
    let mut attributes = Attributes::of(input, "answer")?;
    let function = attributes.function("outcome")?;
    let rows = attributes.rows(&variants, |arguments| read(arguments, function.is_some()))?;
    let kinds = rows::table(&rows).into_iter().map(|Row { id, own, .. }| {
        let done = own.done;
        quote!(::faultline_kernel::AnswerKind { id: #id, done: #done })
    });
    let (name, kind) = (&input.ident, rows::kind(&variants, &rows));
    let (redirect, outcome) = (redirect(&rows), outcome(&rows, function));
    Ok(quote! {
        #[automatically_derived]
        #[allow(unused_variables)]
        impl ::faultline_kernel::ProtocolAnswer for #name {
            const KINDS: &'static [::faultline_kernel::AnswerKind] = &[#(#kinds),*];
            #kind
            #redirect
            #outcome
        }
    })
}

fn read(arguments: &mut Arguments, has_function: bool) -> Result<AnswerRow> {
    let done = arguments.word("done")?.is_some();
    let (redirect, outcome) = (arguments.value("redirect")?, arguments.value("outcome")?);
    arguments.finish()?;
    match has_function && outcome.is_some() {
        true => Err(arguments.error("`outcome` has no effect: the type names a function for it")),
        false => Ok(AnswerRow { done, redirect, outcome }),
    }
}

/// The method `redirect`, unless the default does.
fn redirect(rows: &[Row<'_, AnswerRow>]) -> Option<TokenStream> {
    rows.iter().find(|row| row.own.redirect.is_some())?;
    let arms = rows.iter().map(|row| match &row.own.redirect {
        Some(node) => row.arm(&quote!(::core::convert::From::from((#node).clone()))),
        None => row.arm(&quote!(::core::option::Option::None)),
    });
    Some(quote! {
        fn redirect(&self) -> ::core::option::Option<::faultline_kernel::NodeId> {
            match self { #(#arms)* }
        }
    })
}

/// The method `outcome`, unless the default does.
fn outcome(rows: &[Row<'_, AnswerRow>], function: Option<TokenStream>) -> Option<TokenStream> {
    let outcome = quote!(::faultline_kernel::Outcome);
    let body = match function {
        Some(function) => forward(&function, &quote!(fn(&Self) -> #outcome), &quote!(self)),
        None => {
            rows.iter().find(|row| row.own.outcome.is_some())?;
            let unknown = quote!(Unknown);
            let arms = rows.iter().map(|row| row.arm(row.own.outcome.as_ref().unwrap_or(&unknown)));
            quote!({
                use #outcome::*;
                match self { #(#arms)* }
            })
        }
    };
    Some(quote!(fn outcome(&self) -> #outcome #body))
}
