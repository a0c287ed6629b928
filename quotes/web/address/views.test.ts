import { expect, test } from 'bun:test';
import { readOpenedLink } from '../../../web/address/opened-link.ts';
import { parseQuery } from '../../../web/address/query.ts';
import { findSection, findView, maySee, views } from '../../../web/views.ts';

test.each([
  ['', 'finder'],
  ['?view=plan&plan=a', 'plan'],
  ['?view=compare&plan=a&plan=b', 'compare'],
  ['?county=48201&age=45&service=x-ray', 'finder'],
  ['?view=position&state=TX', 'position'],
  ['?view=census', 'census'],
  ['#zipCode=77004&age=40&income=38000', 'finder'],
  ['#zipCode=77004&age=40&plan=a', 'plan'],
  ['#view=clients&zipCode=77004&plan=a', 'clients'],
  ['#view=toString', 'finder'],
])('the link "%s" opens the view %s', (link, view) => {
  const { search, hash } = new URL(link, 'https://example.com/explore');
  expect<string>(findView(readOpenedLink(search, hash))).toBe(view);
});

test.each([['?county=48201&income=1#age=40&income=2', 'county=48201&age=40&income=2']])(
  'the opened link "%s" gives the page state "%s"',
  (link, state) => {
    const { search, hash } = new URL(link, 'https://example.com/explore');
    expect(`${readOpenedLink(search, hash)}`).toBe(state);
  },
);

const links = ['', 'plan=a', 'list=all&plan=a', 'view=census', 'view=files'];

test.each([
  [{}, []],
  [{ isPublic: true }, ['', 'plan=a']],
  [{ isPublished: true }, ['', 'plan=a', 'view=census']],
  [{ isSignedIn: true }, links],
  [{ isPublished: true, isShoppersOnly: true }, ['', 'plan=a']],
  [{ isSignedIn: true, isShoppersOnly: true }, ['', 'plan=a', 'list=all&plan=a', 'view=files']],
  [{ isSignedIn: true, hasInsurance: false }, ['list=all&plan=a', 'view=files']],
  [{ isPublic: true, hasInsurance: false }, []],
])('the visitor %j may open the links %j', (given, allowed) => {
  const visitor = { isPublished: false, isPublic: false, isSignedIn: false, isShoppersOnly: false, ...given };
  expect(links.filter((link) => maySee(views[findSection(parseQuery(link))].audience, visitor))).toEqual(
    allowed,
  );
});
