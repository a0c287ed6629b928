import{r,n,oe,c,k,e,l,I}from"./main-8190ks9v.js";import{he,kn,Pr}from"./main-4wkyt64s.js";var v=5;async function S(t){let o={size:0,aggs:{orgs:{terms:{field:"_org",size:v}}}},{aggregations:s={}}=await he(kn.http.POST("/v1/search",{body:o,signal:t,retries:0})),{buckets:a}=s.orgs;return a.map(({key:i})=>i).sort()}function f(t){let o=oe().has("plan")&&oe().has("list")?{view:""}:{};return c({...o,org:t,plan:"",compare:"",cursor:""})}function g(){let t=l(S,"").value??[],o=I()??"",s=(a)=>{a.preventDefault();let i=a.currentTarget;k(f(`${new FormData(i).get("org")}`.trim())),i.reset(),i.closest("details")?.removeAttribute("open")};return e(r,{children:[[...new Set(["",...t,o])].map((a)=>e("a",{href:f(a),"aria-current":a===o||void 0,translate:!1,children:a||"Show all organizations"},a)),e("form",{class:"other-org",onSubmit:s,children:[e("input",{name:"org","aria-label":"Another organization",placeholder:"Another organization",required:!0}),e("button",{type:"submit",children:"Open"})]})]})}var h=`/* The menu of those who are signed in, and the dropdowns that it shares with the console's views. */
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
.account .other-org {
  display: flex;
  gap: 0.5rem;
  padding: 0.5rem 1rem 0.75rem;
  border-bottom: 1px solid var(--line);
}
.account .other-org input {
  flex: 1;
  min-width: 0;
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
`;var y=new CSSStyleSheet;y.replaceSync(h);document.adoptedStyleSheets=[...document.adoptedStyleSheets,y];function Y(t){let{entries:o}=t,{subject:s="Account",name:a=s,org:i,hasAllOrgs:m}=t.user,p=I(),[b,x]=n(!1),u=o.filter(({isForStaff:d})=>!d);return e(r,{children:[e("div",{class:"staff-menu",lang:"en",children:[o.filter(({isForStaff:d})=>d).map(w),u.length>0&&e(Pr,{label:"Quotes",class:u.some(({isCurrent:d})=>d)?"current":"",children:u.map(w)})]}),e("div",{class:"staff-menu account",lang:"en",children:e(Pr,{onOpen:()=>x(!0),label:e("span",{translate:!1,children:[e("span",{class:"hide",children:"Signed in as "}),e("span",{children:a})," ",e("small",{children:m?p??"All organizations":i})]}),children:[m&&(p??i)!==void 0&&e("p",{class:"own-org",children:["Your new plans belong to ",p??i,"."]}),m&&b&&e(g,{}),e("button",{type:"button",class:"link",onClick:t.onSignOut,children:"Sign out"})]})})]})}function w({label:t,href:o,isCurrent:s}){return e("a",{href:o,"aria-current":s?"page":void 0,children:t},t)}export{Y as StaffMenu};
