/** Compares the places of two entries of rates. */
import type { Premium } from '../types.ts';

export type Places = Pick<Premium, 'counties' | 'zipCodes'>;

const countyLength = 5;

/** Returns each as a county, followed by the digits of a ZIP code if it is a part of one. */
export const listPlaces = ({ counties = [], zipCodes = {} }: Places): string[] => [
  ...counties,
  ...Object.entries(zipCodes).flatMap(([county, codes]) => codes.map((code) => county + code)),
];

export const hasPlaces = ({ counties = [], zipCodes = {} }: Places): boolean =>
  counties.length > 0 || Object.keys(zipCodes).length > 0;

function isWithin(outer: Places): (place: string) => boolean {
  const places = new Set(listPlaces(outer));
  return (place) => {
    for (let length = countyLength; length <= place.length; length++)
      if (places.has(place.slice(0, length))) return true;
    return false;
  };
}

export const covers = (outer: Places, inner: Places): boolean => listPlaces(inner).every(isWithin(outer));

/** Whether both name places, and no address is in both. */
export const areApart = (a: Places, b: Places): boolean =>
  hasPlaces(a) && hasPlaces(b) && !listPlaces(a).some(isWithin(b)) && !listPlaces(b).some(isWithin(a));
