// SPDX-License-Identifier: MIT
#ifndef ATTRIBUTE_VALUES_H
#define ATTRIBUTE_VALUES_H

#include "ns3/attribute.h"
#include "ns3/object-factory.h"
#include "ns3/object.h"

#include <optional>
#include <string>

/**
 * @file
 * Reads the values of ns-3's attributes. ns-3 itself aborts or crashes on many wrong ones. These
 * functions throw std::invalid_argument, with one line that names the wrong part.
 */
namespace ns3
{

/** @return the attribute of a type or of its parents, if there is one; throws if it is obsolete */
std::optional<TypeId::AttributeInformation> FindUsableAttribute(TypeId type,
                                                                const std::string& name);

/** @return the value of an attribute or global value with this checker */
Ptr<AttributeValue> ReadAttributeValue(const AttributeChecker& checker, const std::string& text);

/**
 * @param text TYPE or TYPE[NAME=VALUE|...], where a value may be such a text again
 * @param base of which the type has to be a kind
 * @return a new object, which shares none of the objects that the text names
 */
Ptr<Object> ReadObject(const std::string& text, TypeId base);

/** @return a factory of such objects, which share the objects that the text names */
ObjectFactory ReadFactory(const std::string& text, TypeId base);

} // namespace ns3

#endif /* ATTRIBUTE_VALUES_H */
