import{r,n,ce,m,C,e,a,S,hr}from"./main-d1psjnb5.js";import{z,_n,Tr}from"./main-mb7t6f7h.js";var x=5;async function v(t){let o={size:0,aggs:{orgs:{terms:{field:"_org",size:x}}}},{aggregations:l={}}=await z(_n.http.POST("/v1/search",{body:o,signal:t,retries:0})),{buckets:i}=l.orgs;return i.map(({key:s})=>s).sort()}function f(t){let o=ce().has("plan")&&ce().has("list")?{view:""}:{};return m({...o,org:t,plan:"",compare:"",cursor:""})}function g(){let t=a(v,"").value??[],o=S()??"",l=(i)=>{i.preventDefault();let s=i.currentTarget;C(f(`${new FormData(s).get("org")}`.trim())),s.reset(),s.closest("details")?.removeAttribute("open")};return e(r,{children:[[...new Set(["",...t,o])].map((i)=>e("a",{href:f(i),"aria-current":i===o||void 0,translate:!1,children:i||"Show all organizations"},i)),e("form",{class:"other-org",onSubmit:l,children:[e("input",{name:"org","aria-label":"Another organization",placeholder:"Another organization",required:!0}),e("button",{type:"submit",children:"Open"})]})]})}var h=`/* The menu of those who are signed in, and the dropdowns that it shares with the console's views. */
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
`;hr(h);function B(t){let{entries:o}=t,{subject:l="Account",name:i=l,org:s,hasAllOrgs:c}=t.user,p=S(),[y,b]=n(!1),u=o.filter(({isForStaff:d})=>!d);return e(r,{children:[e("div",{class:"staff-menu",lang:"en",children:[o.filter(({isForStaff:d})=>d).map(w),u.length>0&&e(Tr,{label:"Quotes",class:u.some(({isCurrent:d})=>d)?"current":"",children:u.map(w)})]}),e("div",{class:"staff-menu account",lang:"en",children:e(Tr,{onOpen:()=>b(!0),label:e("span",{translate:!1,children:[e("span",{class:"hide",children:"Signed in as "}),e("span",{children:i})," ",e("small",{children:c?p??"All organizations":s})]}),children:[c&&(p??s)!==void 0&&e("p",{class:"own-org",children:["Your new plans belong to ",p??s,"."]}),c&&y&&e(g,{}),e("button",{type:"button",class:"link",onClick:t.onSignOut,children:"Sign out"})]})})]})}function w({label:t,href:o,isCurrent:l}){return e("a",{href:o,"aria-current":l?"page":void 0,children:t},t)}export{B as StaffMenu};
