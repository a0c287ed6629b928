import{r,e,hr}from"./main-060wafrh.js";var l=`/* The menu of those who are signed in, and the dropdowns that it shares with the console's views. */
.dropdown {
  position: relative;
}
.dropdown > summary {
  display: flex;
  align-items: center;
  gap: 0.5rem;
  list-style: none;
  white-space: nowrap;
}
.dropdown > summary::-webkit-details-marker {
  display: none;
}
.dropdown > summary::after {
  content: "";
  flex: none;
  margin-top: -3px;
  padding: 2px;
  border: solid;
  border-width: 0 1.5px 1.5px 0;
  rotate: 45deg;
}
.dropdown > .card {
  position: absolute;
  z-index: 5;
  top: calc(100% + 6px);
  right: 0;
  width: max-content;
  min-width: 13rem;
  max-width: min(22rem, 100vw - 2rem);
  max-height: 24rem;
  padding: 6px 0;
  overflow: auto;
  box-shadow: 0 8px 24px #0002;
  color: var(--ink);
}

.top:has(.staff-menu) .operator {
  flex: 0 1 auto;
  margin-right: 1.125rem;
}
.staff-menu {
  display: flex;
  flex: 1 1 auto;
  flex-wrap: wrap;
  align-items: center;
  gap: inherit;
}
.staff-menu.account {
  flex: none;
  order: 1;
  margin-left: auto;
}
.staff-menu > a {
  font-weight: 400;
}
.staff-menu summary {
  min-height: 2.75rem;
}
.staff-menu .current {
  text-decoration-line: underline;
  text-decoration-thickness: 2px;
  text-underline-offset: 0.6em;
}
.staff-menu .card > :is(a, button),
.staff-menu .card > button.link:hover {
  display: block;
  width: 100%;
  padding: 0.5rem 1rem;
  color: var(--accent);
  font-weight: 400;
  outline-color: var(--accent);
  outline-offset: -3px;
}
.staff-menu .card > [aria-current] {
  background: var(--tint);
  font-weight: 600;
  text-decoration: none;
}
.account .own-org {
  padding: 0.5rem 1rem;
  font-size: 0.875rem;
  overflow-wrap: anywhere;
}
.account summary > span > :not(.hide) {
  display: block;
  max-width: 11rem;
  overflow: hidden;
  font-size: 0.875rem;
  line-height: 1.25;
  text-align: right;
  text-overflow: ellipsis;
}
.account summary > span > small:last-child {
  color: var(--soft-on-deep);
  font-size: 0.8125rem;
}

@media screen and (min-width: 60.01rem) {
  .staff-menu:not(.account) .card {
    right: auto;
  }
}
/* A label can be anywhere in a wrapped line, so its panel spans the line's container. */
@media screen and (max-width: 60rem) {
  .top {
    position: relative;
  }
  .staff-menu:not(.account) {
    flex-basis: 100%;
    order: 2;
  }
  .dropdown {
    position: static;
  }
  .dropdown > .card {
    top: 100%;
    left: 0;
    width: auto;
    max-width: none;
  }
}
`;var c=new CSSStyleSheet;c.replaceSync(l);document.adoptedStyleSheets=[...document.adoptedStyleSheets,c];function y(n){let{entries:o}=n,{sub:a="Account",subject:p=a,name:f=p,org:i,hasAllOrgs:d}=n.user,s=o.filter(({isForStaff:t})=>!t);return e(r,{children:[e("div",{class:"staff-menu",lang:"en",children:[o.filter(({isForStaff:t})=>t).map(m),s.length>0&&e(hr,{label:"Quotes",class:s.some(({isCurrent:t})=>t)?"current":"",children:s.map(m)})]}),e("div",{class:"staff-menu account",lang:"en",children:e(hr,{label:e("span",{translate:!1,children:[e("span",{class:"hide",children:"Signed in as "}),e("span",{children:f})," ",e("small",{children:d?"All organizations":i})]}),children:[d&&i!==void 0&&e("p",{class:"own-org",children:["Your new plans belong to ",i,"."]}),e("button",{type:"button",class:"link",onClick:n.onSignOut,children:"Sign out"})]})})]})}function m({label:n,href:o,isCurrent:a}){return e("a",{href:o,"aria-current":a?"page":void 0,children:n},n)}export{y as StaffMenu};
